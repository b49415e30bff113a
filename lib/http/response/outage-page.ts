import { siteLanguage } from '#lib/language'
import { escapeHtml } from '#lib/text/html'
import { themeColorsCss } from '#lib/theme-css'
import { t } from '#lib/translation/t'

const colors = themeColorsCss({
  enamel: ['#f4f7fa', '#0d162c'],
  ink: ['#171e2d', '#eef2f8'],
  muted: ['#555f70', '#a7b1c2'],
  rim: ['#1a47bd', '#7ba7ff'],
  soft: ['#dfebff', '#1d2c52'],
})

/** The page for a database outage. It uses no React, scripts or data, since Next could only send an empty page. */
export function outagePage(nonce: string, diskFull = false): string {
  const cause = diskFull ? t('Our server’s disk is full.') : t('We can’t reach our database.')
  return `<!doctype html>
<html lang="${siteLanguage()}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<title>${escapeHtml(t('Back in a moment'))}</title>
<style nonce="${nonce}">
  ${colors}
  body { display: grid; place-content: center; justify-items: center; min-height: 100dvh; margin: 0; padding: 1.5rem;
    box-sizing: border-box; border-top: 5px solid var(--rim); background: var(--enamel); color: var(--ink);
    font: 1.125rem/1.6 system-ui, sans-serif; text-align: center }
  main { max-width: 34rem }
  svg { width: 9rem; fill: none; stroke: var(--rim); stroke-width: 5 }
  h1 { margin: 1.5rem 0 0; font-size: 2.125rem; line-height: 1.1; letter-spacing: -0.03em }
  p { margin: 1.5rem 0 0; color: var(--muted); text-wrap: pretty }
  a { display: inline-block; padding: 0.5rem 1.25rem; border-radius: 1.5rem; background: var(--rim);
    color: var(--enamel); font-weight: 600; text-decoration: none }
  a:focus-visible { outline: 3px solid var(--rim); outline-offset: 3px }
</style>
<main role="alert">
  <svg viewBox="0 0 120 96" aria-hidden="true">
    <path d="M84 36h14a12 12 0 0 1 0 24H84" /><circle cx="48" cy="48" r="43" fill="var(--enamel)" />
    <circle cx="48" cy="48" r="33" fill="var(--soft)" stroke="none" />
  </svg>
  <h1>${escapeHtml(t('Something spilled.'))}</h1>
  <p>${escapeHtml(cause)} ${escapeHtml(t('What you saved before is safe. Please try again in a moment.'))}</p>
  <p><a href="">${escapeHtml(t('Try again'))}</a></p>
</main>
</html>
`
}
