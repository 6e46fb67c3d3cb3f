import type { ReactElement, ReactNode } from "react";
import type { ReportedFinding } from "../../../../graders/designs/index.ts";
import { Icon, IconButton } from "../../controls/icon.tsx";
import { withCode } from "../findings/findings.tsx";
import type { EvidencePage } from "./choose-evidence.ts";
import type { EvidenceView } from "./evidence-view.ts";

/** The tag for an assumption, by its attribute. */
const ASSUMED: Readonly<Record<string, string>> = {
  guard: "With a plain write",
  key: "With no retry protection",
  ttl: "With no TTL",
  route: "With no routing",
  commit: "With no transaction",
  timeout: "With no timeout",
  fail: "With no fallback",
  retries: "With instant retries",
  queues: "With one queue",
  quota: "With no quota",
};

interface Props {
  readonly view: EvidenceView;
  readonly assumes: ReportedFinding["assumes"];
  /** The buttons of the heading. */
  readonly children: ReactNode;
}

/** The tray's heading and body. */
export function EvidenceTray({ view, assumes, children }: Props): ReactElement {
  const { tone, title, sentence, aside, body } = view;
  return (
    <div className="evidence">
      <header>
        <p role="status" data-tone={tone}>
          {assumes && <small>{ASSUMED[assumes.attribute] ?? "As kata assumed"}</small>}
          {tone === "good" && <Icon name="check" />} <b>{withCode(title)}.</b> {withCode(sentence)}
        </p>
        {aside && <span className="soft">{aside}</span>}
        {children}
      </header>
      {body}
    </div>
  );
}

interface PagerProps {
  readonly pages: readonly EvidencePage[];
  readonly page: EvidencePage;
  readonly onTurn: (page: EvidencePage) => void;
}

export function Pager({ pages, page, onTurn }: PagerProps): ReactElement {
  const at = pages.indexOf(page);
  const [previous, next] = [pages[at - 1], pages[at + 1]];
  const noun = nounOf(pages);
  const labelOf = (direction: string): string => `${direction} ${noun.toLowerCase()}`;
  return (
    <span className="evidence-pager">
      <IconButton
        icon="up"
        label={labelOf("Previous")}
        onClick={previous && (() => onTurn(previous))}
      />
      {noun} {at + 1} of {pages.length}
      <IconButton icon="down" label={labelOf("Next")} onClick={next && (() => onTurn(next))} />
    </span>
  );
}

/** What the pager turns. A test that passes has one run for each scenario. */
function nounOf(pages: readonly EvidencePage[]): string {
  if (!pages.every((it) => it.kind === "run")) return "Test";
  if (pages.every(({ run }) => run.wrong)) return "Failure";
  return pages.some(({ run }) => run.wrong) ? "Run" : "Scenario";
}
