import { type ReactElement, useState } from "react";
import { useLocation } from "wouter";
import { Button } from "../../../ui/parts/button.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { CardQueue } from "../../../workspace/api/cards.ts";

interface Props {
  readonly deck: string | undefined;
  readonly queue: CardQueue;
}

export function AheadForm({ deck, queue }: Props): ReactElement {
  const [, navigate] = useLocation();
  const [date = queue.defaultAheadOf, setDate] = useState<string>();
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        navigate(ADDRESS.cardsAhead(date, deck));
      }}
    >
      <h2>Get ahead before your interview</h2>
      <p className="soft">
        Get the cards that come due before your interview, and new cards without the daily limit.
      </p>
      <div className="button-row">
        <label>
          Be ready by{" "}
          <input
            type="date"
            required
            min={queue.today}
            max="9999-12-31"
            value={date}
            onChange={({ target }) => setDate(target.value)}
          />
        </label>
        <Button type="submit">Practice ahead</Button>
      </div>
    </form>
  );
}
