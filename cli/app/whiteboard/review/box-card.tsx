import type { ReactElement } from "react";
import { type Box, type Failure, isAboutSize } from "../../../../graders/designs/index.ts";
import { BoxEvents } from "../board/event-bar.tsx";
import { withCode } from "../findings/findings.tsx";
import { countsOf } from "../layout/kinds.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { BoxLoad } from "./box-load.tsx";
import { Card } from "./card.tsx";
import { RepairOffer } from "./repair-offer.tsx";
import { SizeForm } from "./size-form.tsx";

interface Props {
  readonly box: Box;
  readonly failures: readonly Failure[];
}

/** A box's size, the arithmetic behind its load, and what can be done to it. */
export function BoxCard({ box, failures }: Props): ReactElement {
  const { sheet } = useWhiteboard();
  const dispatch = useDispatch();
  const { name } = box;
  const own = failures.filter(({ finding }) => finding.box === name);
  const failure = own.find(({ finding }) => isAboutSize(finding)) ?? own[0];
  return (
    <Card place={{ box: name }} title={name} className="review-wide" onClose={dispatch.deselectBox}>
      {countsOf(box).length > 0 && <SizeForm box={box} onSubmit={sheet.edit} />}
      <p role="status">{failure && withCode(`${failure.headline}. ${failure.sentence}`)}</p>
      {failure && isAboutSize(failure.finding) && <RepairOffer finding={failure.finding} />}
      <BoxLoad name={name} />
      <BoxEvents box={box} />
    </Card>
  );
}
