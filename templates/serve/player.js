import { attempt, call, repeat, sleep } from "./api.js";
import { fetchSegment } from "./cdn.js";
import { nowMs } from "./clock.js";
import { button, card } from "./controls.js";
import { el, setAttributes, setText } from "./dom.js";
import { createScreen } from "./film.js";

const USER = "ana";
const SEGMENT_SECONDS = 4;
const SEGMENTS_AHEAD = 2;
const FRAME_MS = 40;
const PLAY_TRIES = 20;
const PLAY_AGAIN_MS = 250;
/** The second class gives a source the color of its kind of box. */
const SOURCES = { origin: "origin logic", cdn: "cdn edge", missing: "missing" };
const LEGEND = { origin: "from your service", cdn: "from the CDN", missing: "missing or wrong" };

/** Plays a title: fetches a little ahead, reports each new second, and starts where the service says. */
export function createPlayer() {
  /** The title that is open. */
  let film;
  let wantedTitle;
  let isPlaying = false;
  let lastMs = nowMs();
  const screen = createScreen();
  const strip = el("div", { class: "strip", "aria-hidden": "true" });
  const clock = el("code", { class: "clock" });
  const said = el("span", { class: "resumed", role: "status" });
  const playButton = button("Play", () => setPlaying(!isPlaying), {
    class: "primary",
    disabled: true,
  });
  const slider = el("input", {
    type: "range",
    value: 0,
    disabled: true,
    "aria-label": "Position in seconds",
  });
  slider.addEventListener("input", () => (film.seconds = slider.valueAsNumber));

  function setPlaying(value) {
    isPlaying = value;
    if (isPlaying && film.seconds >= film.endSeconds) film.seconds = 0;
    setText(playButton, isPlaying ? "Pause" : "Play");
  }

  async function open(title, startsPlaying) {
    const watching = { user: USER, title };
    wantedTitle = title;
    // A service that cannot resume yet can still play.
    const [paths, saved] = await Promise.all([
      askForPaths(watching),
      call("resume", watching).catch(() => null),
    ]);
    if (title !== wantedTitle) return;
    if (paths === null) return setText(said, `${title} cannot be played yet.`);
    const endSeconds = paths.length * SEGMENT_SECONDS;
    const seconds = saved > 0 && saved < endSeconds ? saved : 0;
    film = { watching, paths, endSeconds, seconds, reportedSeconds: seconds, segments: [] };
    strip.replaceChildren(...paths.map(() => el("span")));
    setAttributes(slider, { max: endSeconds, disabled: false });
    playButton.disabled = false;
    setText(said, seconds > 0 ? `Resumed at ${clockOf(seconds)}.` : "");
    setPlaying(startsPlaying);
  }

  /** An entry of `segments` is undefined until it is asked for, and null until it is there. */
  async function load({ watching, paths, segments }, index) {
    const cell = strip.children[index];
    segments[index] = null;
    const segment = await fetchSegment(paths[index]).catch(() => null);
    const isRight = segment?.content.title === watching.title && segment.content.index === index;
    cell.className = SOURCES[isRight ? (segment.isHit ? "cdn" : "origin") : "missing"];
    segments[index] = segment?.content ?? null;
    if (segment === null) setTimeout(() => (segments[index] = undefined), 1_000);
  }

  function showFrame() {
    const passedSeconds = (nowMs() - lastMs) / 1_000;
    lastMs = nowMs();
    if (film === undefined) return;
    const { paths, segments, endSeconds } = film;
    const index = Math.min(paths.length - 1, Math.floor(film.seconds / SEGMENT_SECONDS));
    for (let next = index; next <= index + SEGMENTS_AHEAD && next < paths.length; next += 1)
      if (segments[next] === undefined) void load(film, next);
    if (segments[index]) {
      if (isPlaying) film.seconds = Math.min(endSeconds, film.seconds + passedSeconds);
      screen.draw(segments[index], film.seconds, film.seconds / endSeconds);
    } else screen.say(`Waiting for segment ${index}…`);
    if (film.seconds === endSeconds) setPlaying(false);
    slider.value = Math.floor(film.seconds);
    setText(clock, `${clockOf(film.seconds)} / ${clockOf(endSeconds)}`);
  }

  async function report() {
    const seconds = Math.floor(film?.seconds);
    if (film === undefined || seconds === film.reportedSeconds) return;
    film.reportedSeconds = seconds;
    // The time, unlike a counter, is also higher than what an earlier page has reported.
    await call("progress", { ...film.watching, seconds, sequence: Math.floor(nowMs()) });
  }

  screen.say("Publish a title, and then watch it here.");
  repeat(FRAME_MS, showFrame);
  repeat(250, () => void attempt(report));
  const keys = Object.entries(LEGEND).map(([kind, text]) =>
    el("span", { class: SOURCES[kind] }, text),
  );
  const node = card(
    "Player",
    screen.node,
    el("div", { class: "transport" }, playButton, el("div", {}, slider, strip), clock),
    el("p", { class: "line legend" }, "Segments:", ...keys, said),
  );
  return { node, open };
}

/** Instances need not agree on a new title at once, so a null from one is not the last word. */
async function askForPaths(watching) {
  for (let tries = 1; ; tries += 1) {
    const paths = await call("play", watching);
    if (paths !== null || tries === PLAY_TRIES) return paths;
    await sleep(PLAY_AGAIN_MS);
  }
}

function clockOf(seconds) {
  return `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, "0")}`;
}
