// Send a view to somebody else: by its address where that works, and otherwise as a page that opens at the view.

import { save } from "./dom.js";

/** Whether this page's address leads to it only on this machine. */
export const isOnThisMachine = !location.protocol.startsWith("http") || /^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname);

/** Download the HTML of a self-contained `page` with `sent` embedded: the `address` of a view, and the answers that it needs. */
export function savePage(name, page, sent) {
  const data = JSON.stringify(sent).replaceAll("<", "\\u003c");
  const end = page.lastIndexOf("</body>");
  save(name, `${page.slice(0, end)}<script type="application/json" id="sent">${data}</script>${page.slice(end)}`);
}
