import type { Prompt } from './due-alerts.ts'

const exclamationMark = '<path d="M13.5 5h5l-1 15h-3zM13.5 23h5v5h-5z"/>'
const playSign = '<path d="M10 6l16 10-16 10z"/>'

const promptIcons: Record<Prompt, string> = {
  vote: '<path d="M16 6l10 18H6z"/>',
  decide: exclamationMark,
  turn: '<path d="M6 8h20v13h-9l-6 6v-6H6z"/>',
  startVoting: playSign,
  discuss: playSign,
  start: playSign,
  close: '<path d="M8 8h16v16H8z"/>',
  table: exclamationMark,
  takeaway: '<path d="M6 26v-6L21 5l6 6-15 15z"/>',
}

/** The favicons drawn so far, by prompt or minutes left. */
const favicons = new Map<Prompt | number, string>()

/** The favicon as a data URL: a sign on orange if there is something to do, else the minutes left. Null for neither. */
export function faviconOf(prompt: Prompt | null, secondsLeft: number | null): string | null {
  if (!prompt && secondsLeft === null) return null

  const minutes = Math.ceil((secondsLeft ?? 0) / 60)
  const key = prompt ?? minutes
  const favicon = favicons.get(key) ?? drawFavicon(prompt, minutes)
  favicons.set(key, favicon)
  return favicon
}

function drawFavicon(prompt: Prompt | null, minutes: number): string {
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
  let shownFavicon: string | null = null
  let links: HTMLLinkElement[] = []
  const originals = new Map<HTMLLinkElement, Pick<HTMLLinkElement, 'href' | 'type'>>()

  return (text, favicon) => {
    // After a navigation the title is the next page's, without the prefix.
    const plain = document.title.startsWith(prefix) ? document.title.slice(prefix.length) : document.title
    prefix = text && `${text} · `
    if (document.title !== prefix + plain) document.title = prefix + plain

    // Next may add or replace the links after this has run.
    const hasSameLinks = links.length > 0 && links.every(({ isConnected }) => isConnected)
    if (favicon === shownFavicon && hasSameLinks) return
    shownFavicon = favicon

    // Changes all icons, since each browser chooses among them in its own way.
    links = [...document.querySelectorAll<HTMLLinkElement>('link[rel="icon"]')]
    for (const link of links) {
      const original = originals.get(link) ?? { type: link.type, href: link.href }
      originals.set(link, original)
      const wanted = favicon ? { type: 'image/svg+xml', href: favicon } : original
      if (link.href !== wanted.href) Object.assign(link, wanted)
    }
  }
}
