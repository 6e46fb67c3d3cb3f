import type { ComponentProps, ReactElement } from "react";
import { IconButton } from "../../controls/icon.tsx";
import type { Action } from "./action.ts";

interface Props extends Pick<ComponentProps<"button">, "className"> {
  readonly action: Action;
}

/** A button for an action. It uses `aria-disabled`, so that it keeps the focus when disabled. */
export function ActionButton({ action: { label, icon, perform }, className }: Props): ReactElement {
  if (icon !== undefined) return <IconButton icon={icon} label={label} onClick={perform} />;
  return (
    <button
      type="button"
      className={className}
      aria-disabled={perform === undefined}
      onClick={perform}
    >
      {label}
    </button>
  );
}
