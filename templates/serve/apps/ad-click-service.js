import { call, callInBackground, repeat } from "../api.js";
import { newId, pickPopular, randomBelow } from "../chance.js";
import { nowMs } from "../clock.js";
import { button, card, userChoice } from "../controls.js";
import { el, setText } from "../dom.js";
import { counted } from "../wording.js";

const ADS = ["shoes", "coffee", "bikes"];
const MINUTE_MS = 60_000;
const SHOWN_MINUTES = 5;
const BURST_CLICKS = 100;
const TIME_OF_DAY = new Intl.DateTimeFormat("en", { timeStyle: "short" });

let chosenAd = ADS[0];

export const hint =
  "Click the ad 100 times, and kill an instance meanwhile. Then send a click again: the total has still grown by exactly 100.";

export const questions = [
  "You kill an instance after it has saved a count, but before the log knows. What keeps that batch from counting twice?",
  "One ad gets all the clicks. Which partitions and which rows do they reach?",
];

export const traffic = {
  label: "Other people click",
  perSecond: 30,
  send() {
    const minutesAgo = randomBelow(10) === 0 ? randomBelow(SHOWN_MINUTES) : 0;
    return callInBackground("click", newClick(pickPopular(ADS), minutesAgo));
  },
};

export function start() {
  return [clickCard(), reportCard()];
}

function newClick(adId, minutesAgo) {
  return { clickId: newId(), adId, atMs: Math.floor(nowMs()) - minutesAgo * MINUTE_MS };
}

function clickCard() {
  const said = el("p", { class: "said", role: "status" });
  let lastClick;

  async function send(click, subject) {
    lastClick = click;
    const isAccepted = await call("click", click);
    setText(said, `${subject} was ${isAccepted ? "accepted" : "refused"}.`);
  }

  async function sendAgain() {
    if (lastClick === undefined) setText(said, "Click the ad first.");
    else await send(lastClick, "The copy");
  }

  async function clickOften() {
    for (let number = 1; number <= BURST_CLICKS; number += 1)
      await send(newClick(chosenAd, 0), `Click ${number}`);
  }

  const clickAgo = (minutes) => () => send(newClick(chosenAd, minutes), "The click");
  return card(
    "Click an ad",
    userChoice("Ad", ADS, chosenAd, (adId) => (chosenAd = adId)),
    el(
      "div",
      { class: "row" },
      button("Click now", clickAgo(0), { class: "primary" }),
      button(`Click ${BURST_CLICKS} times`, clickOften),
      button("Send the last click again", sendAgain),
      button("Send a click 3 minutes late", clickAgo(3)),
      button("Send a click 25 hours late", clickAgo(25 * 60)),
    ),
    said,
  );
}

function reportCard() {
  const billed = el("b");
  const rows = Array.from({ length: SHOWN_MINUTES }, () => ({ time: el("span"), count: el("b") }));
  repeat(1_000, async () => {
    const adId = chosenAd;
    const fromMinute = Math.floor(nowMs() / MINUTE_MS) - SHOWN_MINUTES + 1;
    const [counts, total] = await Promise.all([
      callInBackground("counts", { adId, fromMinute, minutes: SHOWN_MINUTES }),
      callInBackground("total", { adId }),
    ]);
    setText(billed, `Total for ${adId}: ${counted(Number(total), "click")}`);
    for (const [at, { time, count }] of rows.entries()) {
      setText(time, TIME_OF_DAY.format((fromMinute + at) * MINUTE_MS));
      setText(count, counted(Number(counts[at]), "click"));
    }
  });
  const items = rows.map(({ time, count }) => el("li", {}, time, count));
  return card(
    "What the advertiser sees",
    el("p", {}, billed),
    el(
      "p",
      { class: "soft" },
      "A click counts in the minute in which it happened. It may take 5 s to appear.",
    ),
    el("ul", { class: "items" }, ...items.toReversed()),
  );
}
