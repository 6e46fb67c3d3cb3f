import { type ReactElement, useState } from "react";
import { withCode } from "../../../ui/markdown/with-code.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { PointTicks, toggled } from "../../controls/point-ticks.tsx";
import { takeFocus } from "../../controls/take-focus.ts";
import { useData } from "../../data/use-workspace.ts";
import { useKeys } from "../cards/use-keys.ts";
import { Countdown } from "./countdown.tsx";
import type { DrillProps } from "./drill-props.ts";

export function FollowUpDrill({ drill: { id }, onFinish }: DrillProps): ReactElement {
  const card = useData(["follow-up", id], ({ drills }) => drills.followUp({ id }));
  const { systemTitle, level, context, question, answer, points } = card;
  const [isRevealed, setRevealed] = useState(false);
  const [ticked, setTicked] = useState<readonly number[]>([]);
  const reveal = (): void => setRevealed(true);
  const toggle = (at: number): void => setTicked((all) => toggled(all, at));
  const finish = (): void =>
    onFinish({ title: `${systemTitle}: ${question}`, score: ticked.length / points.length });
  // Enter only saves, so that pressing it twice cannot record an answer that was never judged.
  useKeys(
    isRevealed
      ? { enter: finish, ...Object.fromEntries(points.map((_, at) => [at + 1, () => toggle(at)])) }
      : { " ": reveal },
  );
  return (
    <>
      <small className="soft">
        {systemTitle} · {level === "mid" ? "mid-level" : level} question
      </small>
      <p className="drill-context">{withCode(context)}</p>
      <h2>{withCode(question)}</h2>
      {isRevealed ? (
        <div className="drill-answer" tabIndex={-1} ref={takeFocus}>
          {answer !== undefined && (
            <>
              <h3>A strong answer</h3>
              <p>{withCode(answer)}</p>
            </>
          )}
          <PointTicks points={points.map(withCode)} ticked={ticked} onToggle={toggle} />
          <Button variant="primary" size="large" onClick={finish}>
            Save {ticked.length} of {points.length} <kbd>Enter</kbd>
          </Button>
        </div>
      ) : (
        <>
          <Countdown seconds={card.seconds} />
          <Button variant="primary" size="large" onClick={reveal}>
            Show the answer <kbd>Space</kbd>
          </Button>
        </>
      )}
    </>
  );
}
