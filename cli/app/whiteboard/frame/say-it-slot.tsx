import { type ComponentType, createContext, type ReactNode, Suspense, use } from "react";

/** The field that turns the user's words into changes. Only `kata open` has one, since it needs a model. */
export const SayItView = createContext<ComponentType | undefined>(undefined);

/** Goes into the `.stage` of every board that can be edited. */
export function SayItSlot(): ReactNode {
  const View = use(SayItView);
  return <Suspense>{View && <View />}</Suspense>;
}
