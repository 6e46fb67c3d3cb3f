import type { ReactElement, ReactNode } from "react";
import { createPortal } from "react-dom";

/** Shows notices above the page. They all share one stack, so that none covers another. */
export function Floating({ children }: { readonly children: ReactNode }): ReactElement {
  return createPortal(children, document.querySelector(".floating") ?? addStack());
}

function addStack(): HTMLElement {
  return document.body.appendChild(
    Object.assign(document.createElement("div"), { className: "floating" }),
  );
}
