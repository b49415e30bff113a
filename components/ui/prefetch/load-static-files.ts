/** Loads scripts and stylesheets that a later page needs, except those that this document has. */
export function loadStaticFiles(paths: readonly string[]): void {
  const inDocument = [...document.querySelectorAll('script[src], link[rel=stylesheet]')].map(
    (element) => element.getAttribute('src') ?? element.getAttribute('href'),
  )

  for (const path of new Set(paths)) {
    if (inDocument.includes(path)) continue

    if (path.endsWith('.js')) addScript(path)
    else void fillBrowserCache(path)
  }
}

/** Such a script only registers its modules. They run when a page needs them. */
function addScript(src: string): void {
  const script = Object.assign(document.createElement('script'), { src, async: true, fetchPriority: 'low' })
  // Next would find the element of a failed script, and wait for it forever.
  script.addEventListener('error', () => script.remove())
  document.head.append(script)
}

/** A stylesheet must not apply to this page. If this fails, the page that needs it asks again. */
async function fillBrowserCache(path: string): Promise<void> {
  await fetch(path, { priority: 'low' })
    .then((response) => response.blob())
    .catch(() => null)
}
