import { useEffect } from "react";

/** The ID of the request or job whose steps are on the screen. Each stage chooses it in its own way. */
export const shownDiagram: { id?: string | undefined } = {};

export function useShownDiagram(id: string | undefined): void {
  useEffect(() => {
    shownDiagram.id = id;
    return () => void (shownDiagram.id = undefined);
  }, [id]);
}
