import { coverSpecOf, generatedCoverUrl } from '#domains/events/pictures/view'
import { type EventView, formatShortPlace } from '#domains/events/view'
import { accentShades } from '#domains/site/rules-accent-color'
import type { SiteView } from '#domains/site/view'
import { siteLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { escapeHtml } from '#lib/text/html'
import { themeColorsCss } from '#lib/theme-css'
import { formatDayWithYearIfFar, formatTime, withZoneName } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

export const embeddedEventCount = 3

/** The frame's height in pixels, which the page fills without scrolling. */
const frameHeight = 360

type Site = Pick<SiteView, 'name' | 'accent' | 'hourCycle'>

/** The iframe's CSS. It sets its own background, since it can't know the host page's. */
function embedCssOf(accent: string | null, theme: string | null): string {
  const { light, dark } = accentShades(accent)
  const colors = {
    surface: ['#fff', '#131e3a'],
    ink: ['#151d2d', '#eef2f9'],
    muted: ['#545e6f', '#a8b3c7'],
    line: ['#d9dfe9', '#33405f'],
    rim: [light.rim, dark.rim],
    soft: [light.soft, dark.soft],
  } as const
  return `${themeColorsCss(colors, theme === 'dark' || theme === 'auto' ? theme : 'light')}
html{font:15px/1.3 system-ui,sans-serif;background:var(--surface);color:var(--ink)}
*{box-sizing:border-box;margin:0}
main{display:flex;flex-direction:column;min-height:100vh;padding:14px 8px 8px;border:1px solid var(--line);border-radius:16px}
h1{padding:0 8px 6px;font-size:1rem}
ul{padding:0;list-style:none}
a{color:inherit;text-decoration:none}
a:focus-visible{outline:2px solid var(--rim)}
li a{display:flex;align-items:center;gap:12px;height:92px;padding:0 8px;border-radius:12px}
li a:hover{background:var(--soft)}
img{flex:none;width:76px;height:76px;border-radius:10px;object-fit:cover;background:var(--line)}
.whole{object-fit:contain}
li div{min-width:0}
h1,small{display:block;overflow:hidden;white-space:nowrap;text-overflow:ellipsis}
strong{display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:2;overflow:hidden;overflow-wrap:anywhere;text-align:left}
small{color:var(--muted);font-size:.87rem;line-height:1.4}
p{margin:auto;padding:16px;color:var(--muted);text-align:center}
main>a{margin-top:auto;padding:6px 8px;color:var(--rim);font-weight:600;text-decoration:underline}`
}

function renderEventListItem(event: EventView, { hourCycle }: Site, siteUrl: string, now: Date): string {
  const { cover, timeZone } = event
  const start = new Date(event.startsAt)
  const time = event.hasTime ? `${withZoneName(formatTime(start, timeZone, hourCycle), event)} · ` : ''
  const picture = cover ? `${cover.url}?size=small` : generatedCoverUrl({ ...coverSpecOf(event), simple: true })
  return `<li><a href="${escapeHtml(siteUrl + paths.event(event.slug))}" target="_blank">
<img src="${escapeHtml(picture)}" alt=""${cover ? ' class="whole"' : ''}><div><strong dir="auto">${escapeHtml(event.title)}</strong>
<small><time datetime="${event.startsAt}">${escapeHtml(formatDayWithYearIfFar(start, timeZone, now))}</time></small>
<small>${escapeHtml(time)}<bdi>${escapeHtml(formatShortPlace(event))}</bdi></small></div></a></li>`
}

/**
 * Renders the list of events that other sites show in an iframe. Links open in a new tab, since no other page of ours
 * may be framed. Any `theme` but "dark" or "auto" means light.
 */
export function renderEmbedPage(
  site: Site,
  events: readonly EventView[],
  { siteUrl, theme, now }: { siteUrl: string; theme: string | null; now: Date },
): string {
  const name = escapeHtml(site.name)
  const items = events.map((event) => renderEventListItem(event, site, siteUrl, now))
  const link = (path: string, words: string) =>
    `<a href="${escapeHtml(siteUrl + path)}" target="_blank">${escapeHtml(words)}</a>`
  const content =
    items.length > 0
      ? `<ul>${items.join('')}</ul>${link(paths.events(), t('All events'))}`
      : `<p>${escapeHtml(t('The next date isn’t set yet.'))}</p>${link(paths.subscribe(), t('Get invited by email'))}`
  return `<!doctype html>
<html lang="${siteLanguage()}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
<meta name="robots" content="noindex"><title>${escapeHtml(t('Next events'))} · ${name}</title><style>${embedCssOf(site.accent, theme)}</style></head>
<body><main><h1><bdi>${name}</bdi></h1>${content}</main></body></html>`
}

/** What organizers paste into other sites: HTML for a frame, and Markdown for a README. */
export function embedSnippets(name: string, siteUrl: string): { frame: string; readme: string } {
  const style = 'width:100%;max-width:480px;border:0;border-radius:16px'
  return {
    frame: `<iframe src="${siteUrl + paths.embed()}" title="${escapeHtml(t('Next events of {community}', { community: name }))}" height="${frameHeight}" style="${style}" loading="lazy"></iframe>`,
    readme: `[![${t('Our next event')}](${siteUrl + paths.embedPicture()})](${siteUrl + paths.home()})`,
  }
}
