/** The languages in which an attempt can be written. */
export const LANGUAGES = ["typescript", "python"] as const;
export type Language = (typeof LANGUAGES)[number];

export const LANGUAGE_NAMES: Readonly<Record<Language, string>> = {
  typescript: "TypeScript",
  python: "Python",
};

export function languageOf(file: string): Language {
  return /\.py$/i.test(file) ? "python" : "typescript";
}

export function isSolvableIn(language: Language, kata: { readonly python?: true }): boolean {
  return language === "typescript" || kata.python === true;
}
