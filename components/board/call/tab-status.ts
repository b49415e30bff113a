import type { Prompt } from './due-alerts.ts'

const promptIcons: Record<Prompt, string> = {
  vote: '<path d="M16 6l10 18H6z"/>',
  decide: '<path d="M13.5 5h5l-1 15h-3zM13.5 23h5v5h-5z"/>',
  turn: '<path d="M6 8h20v13h-9l-6 6v-6H6z"/>',
}

/** The favicon as a data URL: a sign on orange if there is something to do, else the minutes left. Null for neither. */
export function faviconOf(prompt: Prompt | null, secondsLeft: number | null): string | null {
  if (!prompt && secondsLeft === null) return null
  const minutes = Math.ceil((secondsLeft ?? 0) / 60)
  const [background, color] = prompt || minutes === 0 ? ['#ffb020', '#0d162c'] : ['#1d3461', '#fff']
  const sign = prompt
    ? promptIcons[prompt]
    : `<text x="16" y="24" text-anchor="middle" font-family="sans-serif" font-size="23" font-weight="700">${minutes}</text>`
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32" fill="${color}"><rect width="32" height="32" rx="7" fill="${background}"/>${sign}</svg>`
  return `data:image/svg+xml,${encodeURIComponent(svg)}`
}

/** Returns a function that puts a text before the tab's title and replaces its favicon. `('', null)` restores both. */
export function createTabStatus(): (text: string, favicon: string | null) => void {
  let prefix = ''
  const originals = new Map<HTMLLinkElement, Pick<HTMLLinkElement, 'href' | 'type'>>()

  return (text, favicon) => {
    // After a navigation the title is the next page's, without the prefix.
    const plain = document.title.startsWith(prefix) ? document.title.slice(prefix.length) : document.title
    prefix = text && `${text} · `
    if (document.title !== prefix + plain) document.title = prefix + plain

    // Changes all icons, since each browser chooses among them in its own way.
    for (const link of document.querySelectorAll<HTMLLinkElement>('link[rel="icon"]')) {
      const original = originals.get(link) ?? { type: link.type, href: link.href }
      originals.set(link, original)
      const wanted = favicon ? { type: 'image/svg+xml', href: favicon } : original
      if (link.href !== wanted.href) Object.assign(link, wanted)
    }
  }
}
