import { isRunning, on } from "./api.js";
import { el, setText } from "./dom.js";

/** Says which methods fail, for as long as they do, and that the server has stopped. */
export function showNotices(place, page) {
  const notices = new Map();

  on("failed", ({ method, error, isUnwritten }) => {
    if (!isRunning()) return;
    if (!notices.has(method)) notices.set(method, place.appendChild(banner("warn")));
    setText(
      notices.get(method),
      isUnwritten
        ? `${method} is not written yet, and may belong to a later level. When you have written it, start kata serve again.`
        : `${method} failed: ${error}.`,
    );
  });

  on("answered", ({ method }) => {
    notices.get(method)?.remove();
    notices.delete(method);
  });

  on("stopped", () => {
    const advice = "Start kata serve again, and open the address that it prints.";
    place.replaceChildren(
      banner("bad", el("p", {}, el("b", {}, "The server has stopped. "), advice)),
    );
    page.inert = true;
  });
}

function banner(tone, ...content) {
  return el("div", { class: "banner", "data-tone": tone }, ...content);
}
