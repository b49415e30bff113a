import { buttonClass } from '#components/ui/button-class.ts'
import { getSite } from '#domains/site/queries'
import { accentCssVariablesOf } from '#domains/site/rules-accent-color'
import type { SiteView } from '#domains/site/view'
import type { Theme } from '#lib/http/color-themes'
import { siteStylesheets } from '#lib/http/page-files'
import type { ApiRequest } from '#lib/http/request-url-and-headers'
import { hiddenFieldsHtml, type SentForm, secondPressScriptHtml } from '#lib/http/response/error-and-redirect-pages'
import { themeOf } from '#lib/http/theme-cookie'
import { siteLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { escapeHtml } from '#lib/text/html'
import { t } from '#lib/translation/t'

/** A route can't import fonts.ts. Next names each font after its constant there. */
const fontVariables = {
  '--font-heading-latin': 'headingLatin',
  '--font-heading-ext': 'headingExt',
  '--font-text-latin': 'textLatin',
  '--font-text-ext': 'textExt',
}

/** Answers a doubtful form. Next renders no page for a route's POST, and a redirect would have to store the values. */
export async function oneMorePressHtml(request: ApiRequest, form: SentForm, email: string | null): Promise<string> {
  const title = t('Nothing was sent yet')
  const lead = t('Please press once more. That helps us keep out spam.')
  const address = email
    ? `<p>${escapeHtml(t('Email'))}<br><bdi class="font-semibold wrap-anywhere">${escapeHtml(email)}</bdi></p>`
    : ''

  // Not translated: markup.
  const content = `<h1 class="heading-tight text-display wrap-anywhere">${escapeHtml(title)}</h1>
  <p class="mt-4 mb-8 text-lead text-balance text-muted">${escapeHtml(lead)}</p>
  <form method="post" action="${escapeHtml(form.action)}" class="card card-act grid gap-5"${email ? ' data-sends-email' : ''}>
${hiddenFieldsHtml(form.values)}    ${address}
    <button class="${buttonClass({ wide: true })}">${escapeHtml(t('Send it now'))}</button>
  </form>
  ${secondPressScriptHtml()}`

  return sitePageHtml(await getSite(), themeOf(request.headers.get('cookie')), title, content)
}

/** The look of layout.tsx, without React or a menu. It shows only what a stranger sees of a site for members only. */
function sitePageHtml({ name, accent, logoVersion }: SiteView, theme: Theme, title: string, content: string): string {
  const variables = Object.entries({ ...fontVariables, ...(accent && accentCssVariablesOf(accent)) })
  const style = variables.map((variable) => variable.join(':')).join(';')
  const icon = escapeHtml(logoVersion === null ? '/favicon.svg' : paths.logo(logoVersion, 'icon'))
  const stylesheets = siteStylesheets().map((file) => `<link rel="stylesheet" href="/_next/${file}">`)

  // Not translated: markup.
  return `<!doctype html>
<html lang="${siteLanguage()}" style="${escapeHtml(style)}"${theme === 'system' ? '' : ` data-theme="${theme}"`}>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<title>${escapeHtml(`${title} · ${name}`)}</title>
<link rel="icon" href="${icon}">
${stylesheets.join('\n')}
<header class="site-header">
  <div class="frame flex min-h-15 items-center gap-2 py-2 sm:min-h-18 sm:gap-3">
    <img src="${icon}" alt="" width="36" height="36">
    <span dir="auto" class="heading line-clamp-2 min-w-0 text-body leading-tight sm:text-lead">${escapeHtml(name)}</span>
  </div>
</header>
<main class="frame frame-narrow pt-10 pb-20 sm:pt-14">
  ${content}
</main>
</html>
`
}
