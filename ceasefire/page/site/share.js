// The Share dialog: a link to the current view, or the whole page as one file.

import { $, all, files, latest, save } from "./dom.js";

const HOST = "For a web host, `ceasefire app --export FOLDER` writes the page as files.";

function advice() {
  const here = !location.protocol.startsWith("http") || /^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname);
  if (files) return here ? "This address works on this machine only. Put the page on a web host, or send its file and the part of the address from # on." : "";
  if (here) return `This address works on this machine only. To send the view to somebody, download it: the file opens in any browser. ${HOST}`;
  return `This address works while the server runs, for those who have opened it with its token. For anybody else, download the view. ${HOST}`;
}

/** `address()` returns the URL fragment; `complete()` fetches the results that a downloaded file needs. */
export function share(address, complete) {
  const [dialog, field, said] = [$("#sharing"), $("#sharing input"), $("#sharing [role=status]")];
  $("#send").hidden = files;
  $("#close").onclick = () => dialog.close();
  for (const each of all("[data-share]")) {
    each.onclick = async () => {
      field.value = `${location.href.split("#")[0]}${address() && "#"}${address()}`;
      said.textContent = advice() || "Copy this address.";
      dialog.showModal();
      field.select();
      if (!advice()) navigator.clipboard?.writeText(field.value).then(() => { said.textContent = "The link is copied."; }, () => {});
    };
  }
  $("#send").onclick = async () => {
    try {
      const [answer] = await Promise.all([fetch("ceasefire.html"), complete()]);
      if (!answer.ok) throw new Error(`${answer.status} ${answer.statusText}`);
      const page = await answer.text();
      const view = JSON.stringify({ address: address(), answers: latest }).replaceAll("<", "\\u003c");
      const end = page.lastIndexOf("</body>");
      save("ceasefire.html", `${page.slice(0, end)}<script type="application/json" id="sent">${view}</script>${page.slice(end)}`);
      said.textContent = "The file ceasefire.html opens at this view, without a server.";
    } catch (error) {
      said.textContent = `The file could not be made: ${error.message}`;
    }
  };
}
