import type { ComponentProps, ReactElement } from "react";
import { Link } from "wouter";
import { type ButtonLook, buttonClass } from "../../ui/parts/button.tsx";

type Props = ButtonLook &
  Omit<ComponentProps<"a">, "href"> & { readonly href: string; readonly state?: unknown };

/** A link to a page of the app, which looks like a button. */
export function ButtonLink({ variant, size, className, ...props }: Props): ReactElement {
  return <Link className={buttonClass({ variant, size, className })} {...props} />;
}
