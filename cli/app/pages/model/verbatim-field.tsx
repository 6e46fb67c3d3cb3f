import type { ComponentProps, ReactElement, ReactNode } from "react";

interface Props extends ComponentProps<"input"> {
  readonly label: string;
  readonly onText: (text: string) => void;
  /** Buttons that fill the field. */
  readonly children?: ReactNode;
}

/** A labeled field that the browser neither corrects nor remembers. */
export function VerbatimField({ label, onText, children, ...input }: Props): ReactElement {
  return (
    <div className="field-row">
      <label>
        {label}
        <input
          type="text"
          autoComplete="off"
          autoCapitalize="off"
          autoCorrect="off"
          spellCheck={false}
          onChange={({ target }) => onText(target.value)}
          {...input}
        />
      </label>
      {children}
    </div>
  );
}
