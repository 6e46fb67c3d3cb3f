/** A browser opens a dropped file or link that nothing takes, in place of the user's work. */
export function ignoreStrayDrops(): void {
  addEventListener("dragover", stayOnPage);
  addEventListener("drop", stayOnPage);
}

function stayOnPage(event: DragEvent): void {
  const takers = event.dataTransfer?.types.includes("Files")
    ? "input[type=file]:enabled"
    : ":read-write";
  if (!(event.target instanceof Element && event.target.matches(takers))) event.preventDefault();
}
