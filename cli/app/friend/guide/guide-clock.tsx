import type { ReactElement } from "react";
import { clockText, type GuideStep } from "../../../../graders/rounds/index.ts";
import { Banner } from "../../../ui/parts/banner.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { epochMs, useEpoch } from "../use-epoch.ts";
import { useGuide } from "./guide-context.ts";
import { elapsedAt, withClock } from "./guide-notes.ts";

const MINUTE_MS = 60_000;

/** Shows the clock and the sections, and a reminder once the current section is out of time. */
export function GuideClock({
  section: id,
}: {
  readonly section: GuideStep["section"] | undefined;
}): ReactElement {
  const { guide, notes, change, steps, goTo } = useGuide();
  const { title, terms, sections } = guide;
  const elapsedMs = elapsedAt(notes.clock, useEpoch());
  const isRunning = notes.clock.since !== undefined;
  const at = sections.findIndex((it) => it.id === id);
  const [section, next] = [sections[at], sections[at + 1]];
  const leftMs = (section?.untilMinute ?? 0) * MINUTE_MS - elapsedMs;
  const goToSection = (wanted: string): void => goTo(steps.find((it) => it.section === wanted));
  const hasBegun = isRunning || elapsedMs > 0;
  return (
    <header className="guide-clock">
      <div className="guide-clock-row">
        <h1 className={hasBegun ? "in-round" : ""}>
          {title}{" "}
          <span className="soft">
            {terms.level}, interview {terms.seed}
          </span>
        </h1>
        {hasBegun && (
          <>
            <select
              aria-label="Section"
              value={id ?? ""}
              onChange={({ target }) => goToSection(target.value)}
            >
              <option value="">Briefing</option>
              {sections.map((it) => (
                <option key={it.id} value={it.id}>
                  {it.title}
                </option>
              ))}
            </select>
            <p role="timer">
              <strong>{clockText(elapsedMs)}</strong>{" "}
              <span className="soft">of {clockText(terms.minutes * MINUTE_MS)}</span>
              {section && (
                <small className={leftMs < 0 ? "late" : "soft"}>
                  {leftMs < 0
                    ? `${clockText(-leftMs)} behind`
                    : `move on at ${clockText(section.untilMinute * MINUTE_MS)}`}
                </small>
              )}
            </p>
            <Button onClick={() => change((it) => withClock(it, !isRunning, epochMs()))}>
              {isRunning ? "Pause" : "Resume"}
            </Button>
          </>
        )}
      </div>
      <ol className="guide-sections" aria-hidden="true">
        {sections.map((it) => {
          const minutes = it.untilMinute - it.fromMinute;
          const share = Math.min(1, Math.max(0, (elapsedMs / MINUTE_MS - it.fromMinute) / minutes));
          return (
            <li key={it.id} className={it === section ? "current" : ""} style={{ flex: minutes }}>
              <i style={{ backgroundSize: `${100 * share}% 100%` }} />
              <span>{it.title}</span>
            </li>
          );
        })}
      </ol>
      {isRunning && section && leftMs < 0 && (
        <Banner tone="warn" className="guide-nudge" role="status">
          <p>
            {next ? "Let them finish their thought, then move on." : "Time is up."}{" "}
            <Button
              variant="link"
              onClick={() => (next ? goToSection(next.id) : goTo(steps.at(-1)))}
            >
              {next ? `Go to ${next.title}` : "Go to the closing words"}
            </Button>
          </p>
        </Banner>
      )}
    </header>
  );
}
