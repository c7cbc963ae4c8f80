// The Share dialog: a link to the current view, and the whole page as one file or a results folder's memo.

import { write } from "./address.js";
import { $, all, failure, fetched, files, latest, make } from "./dom.js";
import { isOnThisMachine, savePage } from "./sending.js";

/** Return the parts of a note on who can use the address; none if anybody can. `isFolder`: the view is a results folder. */
function advice(isFolder) {
  const itsFiles = "documents" in document.documentElement.dataset ? "its folder" : "its file";
  if (files) return isOnThisMachine ? [`This address works on this machine only. Put the page on a web host, or send ${itsFiles} and the part of the address from # on.`] : [];
  const reach = isOnThisMachine ? "This address works on this machine only, in a browser that has opened the server with its token." : "This address works while the server runs, for those who have opened it with its token.";
  if (isFolder) return [`${reach} To send an answer to anybody else, use its memo, which has the table and the chart.`];
  return [`${reach} To send the view to anybody else, download it: the file opens in any browser. For a web host, `,
    make("code", {}, "ceasefire app --export FOLDER"), " writes the page as files."];
}

/** Each of the `tools`, by its section, returns from `unsaved()` a sentence on what a downloaded file would lack, if anything. */
export function share(view, tools) {
  const unsaved = () => tools[view.at]?.unsaved() || "";
  const [dialog, field, said] = [$("#sharing"), $("#sharing input"), $("#sharing [role=status]")];
  $("#close").onclick = () => dialog.close();
  for (const each of all("[data-share]")) {
    each.onclick = async () => {
      const isFolder = !$("#folders").hidden; // a downloaded page cannot read a results folder
      $("#send").hidden = files || isFolder;
      $("#send-memo").hidden = !isFolder || !$("#folders .memo");
      field.value = `${location.href.split("#")[0]}${write(view) && "#"}${write(view)}`;
      const note = advice(isFolder);
      said.replaceChildren(...(note.length ? note : ["Copy this address."]), " ", make("b", {}, files ? "" : unsaved()));
      dialog.showModal();
      field.select();
      if (!note.length) navigator.clipboard?.writeText(field.value).then(() => { said.textContent = "The link is copied."; }, () => {});
    };
  }
  $("#send-memo").onclick = () => {
    dialog.close();
    $("#folders .memo").click();
  };
  async function send() {
    try {
      const [response] = await Promise.all([fetched("ceasefire.html"), tools.stage.complete()]);
      savePage("ceasefire.html", await response.text(), { address: write(view, true), answers: latest });
      said.textContent = unsaved() ? `Saved as ceasefire.html. ${unsaved()}` : "The file ceasefire.html opens at this view, without a server.";
    } catch (error) {
      said.replaceChildren(failure(error, send, "The file could not be made. "));
    }
  }
  $("#send").onclick = send;
}
