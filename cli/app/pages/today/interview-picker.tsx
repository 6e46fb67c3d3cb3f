import { type ReactNode, useState } from "react";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useAction } from "../../data/use-workspace.ts";

const CHOICES = [
  { when: 7, label: "In 1 week", about: "Only the essentials" },
  { when: 14, label: "In 2 weeks", about: "What interviews ask most" },
  { when: 35, label: "In 5 weeks", about: "Every chapter" },
  { when: null, label: "No date yet", about: "Start now, and add it later" },
] as const;

interface Props {
  readonly today: string;
  readonly onChosen?: () => void;
}

export function InterviewPicker({ today, onChosen }: Props): ReactNode {
  const [date, setDate] = useState("");
  const { mutate, error } = useAction(async ({ plan }, when: string | number | null) => {
    await plan.setInterview({ when });
    onChosen?.();
  });
  return (
    <div className="interview-picker">
      {CHOICES.map(({ when, label, about }) => (
        <button key={label} type="button" onClick={() => mutate(when)}>
          <strong>{label}</strong> <span className="soft">{about}</span>
        </button>
      ))}
      <form
        onSubmit={(event) => {
          event.preventDefault();
          mutate(date);
        }}
      >
        <label>
          Or on this date:{" "}
          <input
            type="date"
            required
            min={today}
            value={date}
            onChange={({ target }) => setDate(target.value)}
          />
        </label>
        <button type="submit">Use this date</button>
        <ErrorNotice error={error} />
      </form>
    </div>
  );
}
