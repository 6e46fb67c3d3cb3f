const WRAP = `for (const text of texts()) {
  parent.insertBefore(font(text.data), text);
  parent.removeChild(text);
}`;
const MERGE = `parent.normalize();
  for (const text of texts()) text.replaceWith(font(text.data));`;
const PUT_BACK = `parent.normalize();
  for (const text of texts()) text.data = text.data.toUpperCase();
  const children = [...parent.childNodes];
  for (const child of children) child.remove();
  parent.append(...children);`;

/** Scripts that imitate a browser's translation of a page, and of all that changes on it. They translate into capitals. */
export const TRANSLATORS: Readonly<Record<string, string>> = {
  "wraps each text at once": translator(WRAP, "translate"),
  "merges texts": translator(MERGE),
  "puts some texts back": translator(PUT_BACK),
};

function translator(change: string, onChange = "() => setTimeout(translate)"): string {
  return `{
    const font = (text) => Object.assign(document.createElement("font"), { textContent: text.toUpperCase() });
    const translate = () => {
      for (const parent of document.querySelectorAll("body :not(textarea, script, code)")) {
        const texts = () => [...parent.childNodes].filter((it) => it instanceof Text);
        if (parent.translate && texts().some(({ data }) => /[a-z]/.test(data))) { ${change} }
      }
    };
    new MutationObserver(${onChange}).observe(document, { subtree: true, childList: true, characterData: true });
  }`;
}
