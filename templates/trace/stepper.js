// Steps through a trace's rows, and shows each node's storage after the current one.
const stepper = document.querySelector(".trace-stepper");
const steps = JSON.parse(stepper.dataset.steps);
const rows = [...stepper.querySelectorAll(".story li")];
const panel = stepper.querySelector("aside");
const [back, forward, filter, position] = ["back", "forward", "key", "position"].map((id) =>
  document.getElementById(id),
);
/** These have no key, but can explain the history of any. */
const ALWAYS_SHOWN = new Set(["crash", "boot", "note", "output"]);
let current = 0;

function matches({ keys = [] }) {
  return filter.selectedIndex === 0 || keys.includes(filter.value);
}

function shownSteps() {
  return [...rows.keys()].filter((index) => !rows[index].hidden);
}

/** Replays the steps so far. What the current step deletes is still listed, to be struck out. */
function stateOf(node) {
  const entries = new Map();
  let isDown = false;
  for (const [index, step] of steps.slice(0, current + 1).entries()) {
    if (step.lane !== node) continue;
    if (step.kind === "crash" || step.kind === "boot") isDown = step.kind === "crash";
    if (step.stored === undefined) continue;
    const { name, value } = step.stored;
    const isChanged = index === current;
    if (value !== undefined) entries.set(name, { value, keys: step.keys, isChanged });
    else if (!isChanged) entries.delete(name);
    else if (entries.has(name)) Object.assign(entries.get(name), { isChanged, isDeleted: true });
  }
  return { entries, isDown };
}

function drawEntry([name, { value, isChanged, isDeleted = false }]) {
  const item = document.createElement("li");
  const title = document.createElement("b");
  title.textContent = name;
  item.append(title, ` = ${value}`);
  item.classList.toggle("changed", isChanged);
  item.classList.toggle("deleted", isDeleted);
  return item;
}

function drawStorage() {
  const storage = panel.querySelector(".storage");
  for (const section of storage.children) {
    const { entries, isDown } = stateOf(section.dataset.node);
    const items = [...entries].filter(([, entry]) => matches(entry)).map(drawEntry);
    section.classList.toggle("down", isDown);
    section.querySelector("ul").replaceChildren(...items);
  }
  const changed = storage.querySelector(".changed");
  if (changed === null) return;
  const overflow = changed.offsetTop + changed.offsetHeight - storage.clientHeight;
  storage.scrollTop = Math.min(Math.max(storage.scrollTop, overflow), changed.offsetTop);
}

function select(index) {
  rows[current].removeAttribute("aria-current");
  current = index;
  rows[current].setAttribute("aria-current", "step");
  const shown = shownSteps();
  const place = shown.indexOf(current);
  back.disabled = place === 0;
  forward.disabled = place === shown.length - 1;
  position.textContent = `Storage after step ${place + 1} of ${shown.length}, at ${steps[current].at} ms`;
  drawStorage();
}

function goTo(index) {
  if (index === undefined) return;
  select(index);
  rows[index].scrollIntoView({ block: "nearest" });
}

function move(by) {
  const shown = shownSteps();
  goTo(shown[shown.indexOf(current) + by]);
}

back.addEventListener("click", () => move(-1));
forward.addEventListener("click", () => move(1));
for (const [index, row] of rows.entries()) row.addEventListener("click", () => select(index));
filter.addEventListener("change", () => {
  for (const [index, step] of steps.entries()) {
    rows[index].hidden = !matches(step) && !ALWAYS_SHOWN.has(step.kind);
  }
  const shown = shownSteps();
  goTo(shown.findLast((index) => index <= current) ?? shown[0]);
});
document.addEventListener("keydown", (event) => {
  const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  const isTaken = event.altKey || event.metaKey || event.target.matches("pre");
  if (by === undefined || isTaken) return;
  event.preventDefault();
  move(by);
});

if (rows.length > 0) {
  panel.hidden = false;
  select(0);
}
