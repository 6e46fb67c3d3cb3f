import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { review } from "../../../fixtures/review-design.ts";
import { RULE_MESSAGES } from "../../rules/look-up.ts";

const SYSTEMS = `${PACKAGE_ROOT}/templates/worksheets/systems`;
const SLUGS = readdirSync(SYSTEMS).filter((name) => !name.endsWith(".json"));

/** Rules whose sentences quote text that the definition's author wrote for the report. */
const QUOTING = new Set(
  `wrong-answer known-flaw wrong-order needless-wait answer-too-early wrong-kind-of-store
  operation-harmful-status scenario-not-handled`.split(/\s+/),
);

/** Wrong designs whose mistake also triggers a higher-ranked rule than their file names, mapped to that rule. */
const CAUSES: Readonly<Record<string, string>> = {
  "ad-click-aggregation/file-per-click": "rows-in-object-store",
  "collaborative-editor/confirm-first": "known-flaw",
  "file-sync/bytes-in-the-database": "files-in-database",
  "global-cdn/purge-waits-for-all": "stale-cache",
  "hotel-booking/hourly-export": "source-too-slow",
  "hotel-booking/inventory-without-nights": "scenario-fails",
  "hotel-booking/key-after-the-commit": "written-twice",
  "job-scheduler/fire-and-forget": "dual-write",
  "job-scheduler/result-never-recorded": "scenario-fails",
  "job-scheduler/sharded-by-time": "hot-shard",
  "live-comments/everything-to-everybody": "hot-key-on-one-machine",
  "log-pipeline/object-per-batch": "rows-in-object-store",
  "netflix/no-cdn": "known-flaw",
  "netflix/video-in-redis": "known-flaw",
  "notification-service/one-queue": "known-flaw",
  "photo-sharing/bytes-in-the-database": "files-in-database",
  "photo-sharing/no-cdn": "hot-key-reads",
  "proximity-service/nightly-index": "source-too-slow",
  "rate-limiter/off-by-one": "scenario-fails",
  "recommendations/nightly-history": "source-too-slow",
  "recommendations/nightly-index": "source-too-slow",
  "recommendations/remote-features": "hot-key-reads",
  "search-engine/no-result-cache": "box-overloaded",
  "stock-exchange/credit-in-sql": "dual-write",
  "ticket-booking/key-stored-after-the-charge": "called-twice",
  "ticket-booking/line-by-event": "hot-shard",
  "ticket-booking/pending-booking-charged-again": "called-twice",
  "ticket-booking/two-databases": "known-flaw",
  "twitter/images-in-sql": "files-in-database",
  "twitter/sharded-by-time": "hot-shard",
  "typeahead/nightly-build": "source-too-slow",
  "uber/key-kept-an-hour": "written-twice",
  "uber/positions-in-key-value-store": "known-flaw",
  "url-shortener/every-redirect-needs-the-store": "hot-key-reads",
  "whatsapp/files-in-database": "files-in-database",
};

/** Wrong designs that have a second flaw, which ranks above their own, mapped to the rule that finds it. */
const SECOND_FLAWS: Readonly<Record<string, string>> = {
  "ad-click-aggregation/row-per-click": "attribute-without-column",
  "collaborative-editor/edits-in-one-row": "scenario-not-handled",
  "live-comments/poll-the-database": "scenario-not-handled",
  "online-auction/cache-decides": "delays-add-up",
  "online-auction/highest-then-insert": "delays-add-up",
  "online-auction/price-row-unguarded": "delays-add-up",
  "online-auction/winner-from-cache": "delays-add-up",
  "payments/no-ledger-table": "attribute-without-column",
  "top-k/no-room-to-catch-up": "ranking-of-partial-totals",
};

test.for(SLUGS)("each wrong design of %s opens on its own flaw, in a few words", (slug) => {
  const complaints: string[] = [];
  for (const file of readdirSync(`${SYSTEMS}/${slug}/wrong-designs`)) {
    const text = readFileSync(`${SYSTEMS}/${slug}/wrong-designs/${file}`, "utf8");
    const [fails = "", rule] = ["fails", "rule"].map(
      (key) => new RegExp(`^${key}: (.+)`, "m").exec(text)?.[1],
    );
    // The only mistake of such a design is an answer that the interviewer asks for aloud.
    if (/^follow-up:/m.test(text)) continue;
    const { entries, open, causes, words, crashedIn } = review(
      slug,
      basename(file, ".md"),
      [],
      fails,
    );
    const worst = causes.slice(0, 3);
    const complain = (what: string): number => complaints.push(`${slug}/${file}: ${what}`);
    const first = worst[0]?.finding;
    const isUnfinished = open.some(
      (it) => it.kind === "trace" && `request.${it.request}` === fails && it.isBegun,
    );
    const name = `${slug}/${basename(file, ".md")}`;
    const cause = CAUSES[name] ?? SECOND_FLAWS[name];
    const isOwn = cause ? first?.rule === cause : first?.check === fails && first.rule === rule;
    const isAsked = open.some((it) => it.kind === "clarify" && it.says.rule === rule);
    if (!isOwn && !isAsked && !(rule === "step-missing" && isUnfinished))
      complain(`is about ${rule}, but opens on ${first?.rule}`);
    for (const { headline, sentence, finding } of worst) {
      if (words(headline) > 7 || RULE_MESSAGES[finding.rule]?.headline === undefined)
        complain(`headline ${headline}`);
      const limit = QUOTING.has(finding.rule) ? 20 : 16;
      if (words(sentence) > limit || /undefined|NaN/.test(sentence)) complain(sentence);
    }
    for (const failure of worst) {
      const { box, arrow } = failure.place;
      // Exempt `message-not-kept`: it is placed at the component that drops messages, but any consumer may crash.
      const crashed = failure.finding.rule === "message-not-kept" ? undefined : crashedIn(failure);
      if (crashed !== undefined && ![box, arrow?.from].includes(crashed))
        complain(
          `${failure.finding.rule} is shown at ${arrow?.from} → ${box}, but ${crashed} crashes`,
        );
    }
    for (const { id, state, items } of entries)
      if (/failed|needs-answer/.test(state) && items.length === 0)
        complain(`${id} has nothing to do`);
  }
  expect(complaints).toEqual([]);
});
