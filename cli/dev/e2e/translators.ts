/** Each changes an element's children as a browser does. The "translation" is in capitals. */
const WAYS = {
  "wraps each text": `for (const text of texts()) {
    parent.insertBefore(font(text.data), text);
    parent.removeChild(text);
  }`,
  "merges texts": `parent.normalize();
    for (const text of texts()) text.replaceWith(font(text.data));`,
  "puts some texts back": `parent.normalize();
    for (const text of texts()) text.data = text.data.toUpperCase();
    const children = [...parent.childNodes];
    for (const child of children) child.remove();
    parent.append(...children);`,
};

/** Scripts that imitate a browser's translation of the page. They go on to translate what changes. */
export const TRANSLATORS: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(WAYS).map(([name, change]) => [
    name,
    `(function translate() {
      const font = (text) => Object.assign(document.createElement("font"), { textContent: text.toUpperCase() });
      for (const parent of document.body.querySelectorAll(":not(textarea, script)")) {
        const texts = () => [...parent.childNodes].filter((it) => it instanceof Text);
        if (parent.translate && texts().some(({ data }) => /[a-z]/.test(data))) { ${change} }
      }
      requestAnimationFrame(translate);
    })()`,
  ]),
);
