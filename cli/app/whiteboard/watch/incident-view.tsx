import { type ReactElement, useMemo, useState } from "react";
import {
  causeText,
  type PlayedIncident,
  type Policy,
  type Subject,
} from "../../../../graders/designs/index.ts";
import { tellingSecondOf } from "../../../ui/incident/incident-figure.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { Icon } from "../../controls/icon.tsx";
import { plainArrows } from "../board/arrow-look.ts";
import { plainBox } from "../board/box-look.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { IncidentChart } from "./incident-chart.tsx";
import { incidentLooks } from "./incident-looks.ts";
import { trayTracks } from "./incident-series.ts";
import { obstacleSentence, verdictText } from "./incident-words.ts";
import { PlayerButtons, usePlayer } from "./player.tsx";
import { isMet, playOn, remediesFor, settingIn, switchesCanFix, withSettings } from "./remedies.ts";
import { RemedySwitch } from "./remedy-switch.tsx";
import { type Heading, WatchFrame } from "./watch-frame.tsx";

/** However long an incident lasts, it plays in about this time. */
const PLAY_MS = 9000;
const STRIDES = 20;

interface Props {
  readonly id: string;
  readonly heading: Heading;
  /** Called by "Fix it", which is shown if no policy switch can fix the failure. */
  readonly onFix?: (() => void) | undefined;
}

/** One of the task's incidents over time, with switches that change the sheet only once they are saved. */
export function IncidentView({ id, heading, onFix }: Props): ReactElement {
  const whiteboard = useWhiteboard();
  const { subject, sheet, board } = whiteboard;
  const saved = useMemo(
    () => subject && playOn(subject, sheet.text, id),
    [subject, sheet.text, id],
  );
  if (subject !== undefined && saved !== undefined && "result" in saved)
    return <Played subject={subject} saved={saved} heading={heading} onFix={onFix} />;
  // The incident cannot be simulated, for example after an undo, so show the plain board and the reason.
  const boxes = board.boxes.map((box) => plainBox(whiteboard, box));
  return (
    <WatchFrame
      canvas={{ boxes, arrows: plainArrows(whiteboard) }}
      heading={heading}
      text={saved && "kind" in saved && obstacleSentence(saved)}
      actions={<Button onClick={heading.onClose}>Back</Button>}
    />
  );
}

interface PlayedProps extends Omit<Props, "id"> {
  readonly subject: Subject;
  readonly saved: PlayedIncident;
}

function Played({ subject, saved, heading, onFix }: PlayedProps): ReactElement {
  const whiteboard = useWhiteboard();
  const { text, edit } = whiteboard.sheet;
  const dispatch = useDispatch();
  const [changes, setChanges] = useState<Policy>({});
  const remedies = useMemo(() => remediesFor(subject, saved), [subject, saved]);
  const isChanged = remedies.some(
    (remedy) => remedy.name in changes && changes[remedy.name] !== settingIn(saved.result, remedy),
  );
  // Also write the values that kata assumed for the other switches, or changing one switch would change them too.
  const settings = useMemo((): Policy => {
    const { assumed } = saved.policy;
    const kept = remedies.filter(({ name }) => name in assumed);
    return { ...Object.fromEntries(kept.map(({ name }) => [name, assumed[name]])), ...changes };
  }, [saved, remedies, changes]);
  const tried = useMemo(
    () => (isChanged ? playOn(subject, withSettings(text, settings), saved.id) : saved),
    [isChanged, subject, text, settings, saved],
  );
  const played = "result" in tried ? tried : saved;
  const { result } = played;
  const [needsFix] = useState(
    () => onFix !== undefined && !isMet(saved.result) && !switchesCanFix(subject, text, saved),
  );

  const tracks = useMemo(() => trayTracks(result, saved.result), [result, saved]);
  const last = (tracks[0]?.values.length ?? 1) - 1;
  const midEvent = Math.round((result.startSeconds + result.endSeconds) / 2);
  const restsAt = Math.max(midEvent, tellingSecondOf(result, tracks));
  const player = usePlayer(last, PLAY_MS / last, restsAt);
  const isGood = isMet(result) && played === tried;
  const save = (): void => {
    edit((old) => withSettings(old, settings));
    dispatch.playIncidents();
    heading.onClose();
  };
  return (
    <WatchFrame
      canvas={incidentLooks(whiteboard, played, player.at)}
      narrowFocus={[saved.result.bottleneck, saved.result.box]}
      heading={isGood ? { ...heading, tone: "good", seal: <Icon name="check" /> } : heading}
      text={
        <span role="status">
          {!isMet(result) && played === tried && causeText(result.cause)}{" "}
          <b data-tone={isGood ? "good" : "bad"}>
            {"result" in tried ? verdictText(tried) : obstacleSentence(tried)}
          </b>
        </span>
      }
      actions={
        <>
          {needsFix && !isGood ? (
            <Button variant="primary" onClick={onFix}>
              Fix it
            </Button>
          ) : (
            <Button variant="primary" disabled={!isChanged || played !== tried} onClick={save}>
              Save to design
            </Button>
          )}
          <PlayerButtons player={player} stride={Math.ceil(last / STRIDES)} />
        </>
      }
    >
      <div className="watch-incident">
        <IncidentChart result={result} tracks={tracks} player={player} />
        {remedies.length > 0 && (
          <ul className="remedies" aria-label="Remedies">
            {remedies.map((remedy) => (
              <RemedySwitch
                key={remedy.name}
                remedy={remedy}
                value={changes[remedy.name] ?? settingIn(result, remedy)}
                onChange={(value) => setChanges((old) => ({ ...old, [remedy.name]: value }))}
              />
            ))}
          </ul>
        )}
      </div>
    </WatchFrame>
  );
}
