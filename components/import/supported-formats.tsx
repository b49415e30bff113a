import type { ReactNode } from 'react'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

const formats = perLanguage(
  () =>
    [
      [t('Subscribers'), t('CSV or Excel, from Google Forms, Luma, Meetup, or Eventbrite')],
      [t('About and past events'), t('Your README, or a site in Markdown')],
      [t('Events with notes'), t('Markdown or plain text, with a date in each file')],
      [t('Events and series'), t('A calendar (.ics) from Luma, Google, Apple, or Outlook')],
      [t('Resources'), t('Bookmarks, Pocket’s export, or links in Markdown, CSV, OPML, or JSON')],
      [t('Library pages'), t('Articles with front matter, or an Obsidian vault')],
      [t('Topics'), t('A Trello board, exported as JSON')],
      [t('A whole community'), t('The export of another Quorum site')],
    ] as const,
)

export function SupportedFormats(): ReactNode {
  return (
    <section aria-labelledby="formats" className="mt-4">
      <h2 id="formats" className="text-lead">
        {t('What you can bring')}
      </h2>
      <dl className="mt-3 grid gap-x-8 gap-y-3 sm:grid-cols-2">
        {formats().map(([what, from]) => (
          <div key={what}>
            <dt className="font-semibold">{what}</dt>
            <dd className="text-fine text-muted">{from}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}
