import { control, on } from "./api.js";
import { button } from "./controls.js";
import { el, setText } from "./dom.js";

const FLASH_MS = 500;

/** A box for each instance, which flashes when it answers this page. */
export function createInstances() {
  const node = el("ul", { class: "instances logic" });
  const boxes = [];
  let socketInstance;

  function draw() {
    for (const [index, { box, state, kill, isUp }] of boxes.entries()) {
      const hasSocket = isUp && index + 1 === socketInstance;
      box.classList.toggle("down", !isUp);
      box.classList.toggle("has-socket", hasSocket);
      // A disabled button would lose the keyboard's focus.
      kill.setAttribute("aria-disabled", String(!isUp));
      setText(state, hasSocket ? "your socket" : isUp ? "up" : "down");
    }
  }

  function addBox(number) {
    const state = el("span", { class: "state" });
    const light = el("span", { class: "light" });
    const kill = button(
      "Kill",
      async () => {
        await control(`kill/${number}`, "POST");
        // It may be back before the next figures come.
        boxes[number - 1].isUp = false;
        draw();
      },
      { class: "small danger", "aria-label": `Kill instance ${number}` },
    );
    const box = el("li", {}, light, el("b", {}, String(number)), state, kill);
    boxes.push({ box: node.appendChild(box), state, light, kill });
  }

  on("socket", ({ instance }) => {
    socketInstance = instance;
    draw();
  });

  on("try", ({ instance, error }) => {
    const light = boxes[instance - 1]?.light;
    // Starting a flash anew for each of many answers would make it flicker.
    if (error === undefined && light?.getAnimations().length === 0)
      light.animate({ opacity: [1, 0] }, FLASH_MS);
  });

  function update(instances) {
    while (boxes.length < instances.length) addBox(boxes.length + 1);
    for (const [index, { isUp }] of instances.entries()) boxes[index].isUp = isUp;
    draw();
  }

  return { node, update };
}
