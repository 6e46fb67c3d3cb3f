import { type ComponentProps, type ReactElement, useState } from "react";

interface BoundProps {
  readonly value: string;
  readonly onText: (typed: string) => void;
}

/** Stops phones from correcting `dau` to `Day`. */
const VERBATIM = { spellCheck: false, autoCapitalize: "off", autoCorrect: "off" } as const;

/** The sheet trims and escapes what it is given. While typing, the field still shows the keys that were pressed. */
function useBinding({ value, onText }: BoundProps) {
  const [typed, setTyped] = useState<string>();
  const essence = (text: string): string => text.replace(/[\s\\"]/g, "");
  return {
    ...VERBATIM,
    className: "bound",
    value: typed !== undefined && essence(typed) === essence(value) ? typed : value,
    onBlur: () => setTyped(undefined),
    onChange({ target }: { target: { value: string } }): void {
      setTyped(target.value);
      onText(target.value);
    },
  };
}

/** One line that edits the sheet with each key. */
export function TextInput({
  value,
  onText,
  ...rest
}: BoundProps & ComponentProps<"input">): ReactElement {
  return <input type="text" autoComplete="off" {...rest} {...useBinding({ value, onText })} />;
}

/** The same for more text. It grows with a copy of its text, which is also what gets printed. */
export function TextArea({
  value,
  onText,
  className,
  ...rest
}: BoundProps & ComponentProps<"textarea">): ReactElement {
  const binding = useBinding({ value, onText });
  return (
    <div className={`field ${className}`} data-text={binding.value}>
      <textarea {...rest} {...binding} />
    </div>
  );
}
