import { attempt } from "./api.js";
import { el } from "./dom.js";
import { capitalized } from "./wording.js";

export function card(heading, ...children) {
  return el("section", { class: "card" }, el("h2", {}, heading), ...children);
}

export function button(text, task, { class: look = "", ...attributes } = {}) {
  const onclick = () => attempt(task);
  return el("button", { type: "button", class: `button ${look}`, onclick, ...attributes }, text);
}

/** A row of fields, with the button that sends them. */
export function form(action, task, ...fields) {
  const onsubmit = (event) => {
    event.preventDefault();
    void attempt(task);
  };
  const submit = el("button", { class: "button primary" }, action);
  return el("form", { class: "row", autocomplete: "off", onsubmit }, ...fields, submit);
}

/** `width` is "whole", "wide", "narrow" or "tiny". */
export function field(label, input, width = "wide") {
  return el("label", { class: `field ${width}` }, el("span", {}, label), input);
}

export function toggle(label, onChange, isOn = false) {
  const onchange = () => onChange(input.checked);
  const input = el("input", { type: "checkbox", role: "switch", checked: isOn, onchange });
  return el("label", { class: "toggle" }, input, label);
}

/** One of a few users. `group` must be unique in the page. */
export function userChoice(group, users, chosen, onChange) {
  const options = users.map((user) => {
    const onchange = () => onChange(user);
    const input = el("input", { type: "radio", name: group, checked: user === chosen, onchange });
    return el("label", {}, input, capitalized(user));
  });
  return el("div", { class: "choice", role: "radiogroup", "aria-label": group }, ...options);
}
