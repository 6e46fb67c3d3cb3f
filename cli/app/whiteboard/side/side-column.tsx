import { type KeyboardEvent, type ReactElement, use, useEffect, useRef } from "react";
import { Conversation } from "../interview/conversation.tsx";
import { RoundContext } from "../interview/use-round.ts";
import { usePage } from "../state/page.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { TABS, type Tab } from "./tabs.ts";

export function SideColumn({ isShown }: { readonly isShown: boolean }): ReactElement {
  const { ui, setUi, hasBoard } = useWhiteboard();
  const page = usePage();
  const tabs = TABS.filter(
    ({ audience = page.audience, worksWithoutBoard = false }) =>
      audience === page.audience && (hasBoard || worksWithoutBoard),
  );
  const active = tabs.find(({ id }) => id === ui.tab) ?? tabs[0];
  const round = use(RoundContext);
  const root = useRef<HTMLElement>(null);
  const isBelowSheet = ui.isRunning && (ui.view === "sheet" || !hasBoard);
  useEffect(() => {
    // On a phone, the result comes after the whole sheet.
    if (isBelowSheet) root.current?.scrollIntoView({ block: "nearest" });
  }, [ui.isRunning]);
  const onKeyDown = ({ key }: KeyboardEvent, at: number): void => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
    const next = step === undefined ? undefined : tabs.at((at + step) % tabs.length);
    if (next === undefined) return;
    setUi({ tab: next.id });
    document.getElementById(`tab-${next.id}`)?.focus();
  };
  return (
    <aside className="side" hidden={!isShown} ref={root}>
      <div role="tablist" aria-label="Details">
        {tabs.map((tab, at) => (
          <button
            key={tab.id}
            type="button"
            role="tab"
            id={`tab-${tab.id}`}
            aria-controls={`panel-${tab.id}`}
            aria-selected={tab === active}
            tabIndex={tab === active ? 0 : -1}
            onClick={() => setUi({ tab: tab.id })}
            onKeyDown={(event) => onKeyDown(event, at)}
          >
            {tab.label}
          </button>
        ))}
      </div>

      {tabs.map((tab) => (
        <TabPanel key={tab.id} tab={tab} isActive={tab === active} />
      ))}

      {round?.live?.session.isDone === false && <Conversation live={round.live} say={round.say} />}
    </aside>
  );
}

function TabPanel({
  tab,
  isActive,
}: {
  readonly tab: Tab;
  readonly isActive: boolean;
}): ReactElement {
  const { id, Panel } = tab;
  return (
    <div
      role="tabpanel"
      id={`panel-${id}`}
      aria-labelledby={`tab-${id}`}
      tabIndex={0}
      hidden={!isActive}
    >
      <Panel isActive={isActive} />
    </div>
  );
}
