import type { Metadata, Viewport } from 'next'
import { connection } from 'next/server'
import type { ReactNode } from 'react'
import { fontVariables } from '#app/_shared/fonts'
import { isEmailFailing } from '#app/_shared/is-email-failing'
import { siteLinkPreviewOf } from '#app/_shared/link-preview-metadata'
import { TimeZoneScript } from '#components/events/rsvp/time-zone-field.tsx'
import { BrowserTranslationGuard } from '#components/layout/browser-translation-guard.tsx'
import { SkipLink } from '#components/layout/skip-link.tsx'
import { pageTitleTemplateOf } from '#components/layout/title-and-preview-metadata.ts'
import { Translations } from '#components/layout/translations.tsx'
import { QuickSearch } from '#components/search/quick-search.tsx'
import { DeviceTextsKeeper } from '#components/ui/device-texts-keeper.tsx'
import { EmailOutageProvider } from '#components/ui/email-outage.tsx'
import { FullWidthInputScript } from '#components/ui/full-width-input-script.tsx'
import { HourCycleProvider } from '#components/ui/hour-cycle.tsx'
import { splitEmailAddress } from '#components/ui/mailto.ts'
import { Prefetching } from '#components/ui/prefetch/prefetching.tsx'
import { SiteAccessProvider } from '#components/ui/site-access.tsx'
import { currentSite, currentSiteWithIntroduction } from '#domains/site/cached-settings'
import { siteNameWithSampleSuffix } from '#domains/site/queries'
import { accentCssVariablesOf } from '#domains/site/rules-accent-color'
import { isMembersOnly } from '#domains/site/view'
import { defaultSite } from '#domains/site/view-default-site'
import { env } from '#lib/env'
import { currentActor, currentTheme, renewCurrentSessionCookie } from '#lib/http/current-request'
import { requireRequestContext } from '#lib/http/request-context'
import { secondPressScript } from '#lib/http/second-press-script'
import { siteLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { loadCatalog } from '#lib/translation/catalogs'
import { t } from '#lib/translation/t'
import './globals.css'

export async function generateMetadata(): Promise<Metadata> {
  await connection()
  const site = await currentSiteWithIntroduction()
  return {
    metadataBase: new URL(env().siteUrl),
    title: { default: siteNameWithSampleSuffix(site), template: pageTitleTemplateOf(siteNameWithSampleSuffix(site)) },
    ...siteLinkPreviewOf(site),
    icons: faviconMetadataOf(site.logoVersion),
  }
}

function faviconMetadataOf(logoVersion: number | null): NonNullable<Metadata['icons']> {
  if (logoVersion !== null) {
    const url = paths.logo(logoVersion, 'icon')
    return { icon: [{ url, sizes: '192x192', type: 'image/png' }], apple: url }
  }
  const icon = [
    { url: '/favicon.ico', sizes: '16x16 32x32 48x48' },
    { url: '/favicon.svg', type: 'image/svg+xml' },
  ]
  return { icon, apple: '/apple-touch-icon.png' }
}

// The page's background color from components/ui/tokens.css, as hex codes for the browser's toolbar.
const toolbarColors = { light: '#f4f7fa', dark: '#0d162c' }

/** Colors the browser's toolbar to match the chosen theme, or else the device's theme. */
export async function generateViewport(): Promise<Viewport> {
  const theme = await currentTheme()
  return {
    themeColor:
      theme === 'system'
        ? [
            { media: '(prefers-color-scheme: light)', color: toolbarColors.light },
            { media: '(prefers-color-scheme: dark)', color: toolbarColors.dark },
          ]
        : toolbarColors[theme],
  }
}

/** Pages are never rendered at build time, since the CSP nonce, the session and seat counts differ per request. */
export default async function RootLayout({ children }: { children: ReactNode }): Promise<ReactNode> {
  await renewCurrentSessionCookie()
  await connection()
  const theme = await currentTheme()
  // Fall back to the default settings, because the error page must render even if the database is down.
  const site = await currentSite().catch(() => defaultSite)
  const { hourCycle, accent } = site
  const membersOnly = isMembersOnly(site)
  const maySearch = !membersOnly || (await currentActor()).kind === 'member'
  const contact = site.contactEmail ? splitEmailAddress(site.contactEmail) : null
  const emailOutage = (await isEmailFailing()) ? { contact } : null

  return (
    <html
      lang={siteLanguage()}
      className={fontVariables}
      style={accent ? accentCssVariablesOf(accent) : undefined}
      {...(theme !== 'system' && { 'data-theme': theme })}
    >
      <head>
        {/* The site has its own dark theme. The extension Dark Reader would turn QR codes black on black. */}
        <meta name="darkreader-lock" />
        {membersOnly ? null : <FeedLinks />}
        <TimeZoneScript nonce={requireRequestContext().nonce} />
        <FullWidthInputScript nonce={requireRequestContext().nonce} />
        {/* After the time zone's script, which changes what a form sends. */}
        <script nonce={requireRequestContext().nonce} suppressHydrationWarning>
          {secondPressScript()}
        </script>
      </head>
      <body className="flex min-h-dvh flex-col">
        <BrowserTranslationGuard />
        <Prefetching />
        <Translations language={siteLanguage()} version={loadCatalog(siteLanguage())?.version}>
          <SkipLink />
          <DeviceTextsKeeper />
          <SiteAccessProvider membersOnly={membersOnly}>
            <HourCycleProvider site={hourCycle}>
              <EmailOutageProvider outage={emailOutage}>{children}</EmailOutageProvider>
            </HourCycleProvider>
          </SiteAccessProvider>
          {maySearch ? <QuickSearch /> : null}
        </Translations>
      </body>
    </html>
  )
}

function FeedLinks(): ReactNode {
  return (
    <>
      <link rel="alternate" type="application/atom+xml" title={t('Events and notes')} href={paths.atomFeed()} />
      <link rel="alternate" type="application/feed+json" title={t('Events and notes')} href={paths.jsonFeed()} />
      <link rel="alternate" type="text/calendar" title={t('Events')} href={paths.calendar()} />
    </>
  )
}
