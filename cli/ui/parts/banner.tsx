import type { ComponentProps, ReactElement } from "react";
import { classNames } from "./class-names.ts";
import type { Tone } from "./tone.ts";

/** A message in a `<p>`, then the buttons that answer it. Give news the role "alert" or "status". */
export function Banner({
  tone = "strong",
  className,
  ...props
}: { readonly tone?: Tone | undefined } & ComponentProps<"div">): ReactElement {
  return <div className={classNames("banner", className)} data-tone={tone} {...props} />;
}
