import { accentShades } from '#domains/site/rules-accent-color'
import { themeColorsCss } from '#lib/theme-css'

/** The stylesheet of the static site, in the community's color. It loads no fonts. */
export function staticStylesheetOf(accent: string | null): string {
  const { light, dark } = accentShades(accent)
  const colors = themeColorsCss({
    accent: [light.rim, dark.rim],
    soft: [light.soft, dark.soft],
    muted: ['#555e70', '#a6b2c6'],
    line: ['#d3d9e2', '#303d57'],
    ink: ['#151d2e', '#edf2f9'],
    surface: ['#fcfdff', '#101829'],
  })
  return `${colors}
body {
  max-width: 44rem;
  margin: 0 auto;
  padding: 0 1.25rem;
  font: 1.0625rem/1.6 system-ui, sans-serif;
  color: var(--ink);
  background: var(--surface);
  overflow-wrap: break-word;
}
header, nav, footer { display: flex; flex-wrap: wrap; align-items: center; gap: 0.5rem 1.5rem; }
header { justify-content: space-between; padding: 1.25rem 0; border-bottom: 1px solid var(--line); }
header > a { display: flex; align-items: center; gap: 0.6rem; color: inherit; font-weight: 700; text-decoration: none; }
header img { height: 2rem; max-width: 8rem; object-fit: contain; }
main { padding: 1.5rem 0 3rem; }
footer { padding: 1.25rem 0 2rem; border-top: 1px solid var(--line); font-size: 0.9rem; }
a { color: var(--accent); text-underline-offset: 0.2em; }
h1, h2, h3, h4, h5, h6 { margin: 1.6em 0 0.5em; line-height: 1.2; }
h1 { margin-top: 0.5em; font-size: clamp(1.9rem, 6vw, 2.6rem); letter-spacing: -0.02em; }
.lead { color: var(--muted); font-size: 1.2rem; white-space: pre-line; }
dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 0.25rem 1.25rem; margin: 1.5rem 0; }
dt, small { color: var(--muted); }
dd { margin: 0; }
main img { display: block; max-width: 100%; max-height: 32rem; margin: 1rem 0; border-radius: 0.5rem; }
.thumbnail img { max-width: 8rem; max-height: 3.5rem; margin: 0 0 0.25rem; }
.items { padding: 0; list-style: none; }
.items > li { padding: 0.6rem 0; border-top: 1px solid var(--line); }
.items li:target { background: var(--soft); }
.items a { font-weight: 600; }
.items small { display: block; }
.items p { margin: 0.2rem 0 0; }
.task-list-item { list-style: none; }
.scrolls { margin: 1rem 0; overflow-x: auto; }
.photos { display: flex; gap: 0.5rem; }
.photos img { max-width: none; height: 14rem; margin: 0; }
.takeaways { margin: 1rem 0; padding: 0.6rem 1rem; border-radius: 0.5rem; background: var(--soft); font-weight: 500; }
.row { display: grid; grid-template-columns: 6rem minmax(0, 1fr); align-items: baseline; gap: 0.5rem; margin: 0.4rem 0; }
:is(.takeaways, .row) > div > :is(p, ul) { margin: 0; padding: 0; list-style: none; }
blockquote { margin: 1rem 0; padding-left: 1rem; border-left: 3px solid var(--accent); }
code { font: 0.9em ui-monospace, monospace; }
pre { width: max-content; min-width: calc(100% - 2rem); margin: 0; padding: 1rem; border-radius: 0.5rem; background: var(--soft); }
table { border-collapse: collapse; }
th, td { padding: 0.4rem 1rem 0.4rem 0; border-bottom: 1px solid var(--line); vertical-align: top; }
th:not([align]) { text-align: start; }
hr { border: 0; border-top: 1px solid var(--line); }
`
}
