/** `2027-01-31` as "Sunday, January 31". */
export function dateText(date: string): string {
  return new Date(`${date}T12:00`).toLocaleDateString("en-US", {
    weekday: "long",
    month: "long",
    day: "numeric",
  });
}
