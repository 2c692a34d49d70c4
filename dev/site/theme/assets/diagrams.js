// Renders the Mermaid diagrams of a page. The theme's own support loads Mermaid from a CDN, and shrinks wide diagrams until
// they are illegible on a phone.
(() => {
  const SMALLEST_SCALE = 0.65;
  const diagrams = document.querySelectorAll(".diagram");
  if (diagrams.length === 0) return;

  const script = document.createElement("script");
  script.src = new URL("mermaid/mermaid.min.js", document.currentScript.src);
  script.onload = async () => {
    const dark = matchMedia("(prefers-color-scheme: dark)").matches;
    mermaid.initialize({startOnLoad: false, theme: dark ? "dark" : "neutral"});
    for (const [index, diagram] of diagrams.entries()) {
      try {
        diagram.innerHTML = (await mermaid.render(`diagram-${index}`, diagram.textContent)).svg;
        const svg = diagram.firstElementChild;
        svg.style.minWidth = `${svg.viewBox.baseVal.width * SMALLEST_SCALE}px`;
        diagram.dataset.state = "rendered";
      } catch (error) {
        diagram.dataset.state = "failed";
        console.error(error);
      }
    }
  };
  document.head.append(script);
})();
