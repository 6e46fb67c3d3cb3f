/** Whether a text is one of kata's worksheets, even a damaged one. Its diagrams are not a drawing to import. */
export function isWorksheetText(text: string): boolean {
  return text.includes("kata-worksheet");
}
