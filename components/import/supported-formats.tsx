import type { ReactNode } from 'react'

const formats = [
  ['Subscribers', 'CSV or Excel, from Google Forms, Luma, Meetup, or Eventbrite'],
  ['About and past events', 'Your README, or a site in Markdown'],
  ['Events with notes', 'Markdown or plain text, with a date in each file'],
  ['Events and series', 'A calendar (.ics) from Luma, Google, Apple, or Outlook'],
  ['Resources', 'Bookmarks, Pocket’s export, or links in Markdown, CSV, OPML, or JSON'],
  ['Library pages', 'Articles with front matter, or an Obsidian vault'],
  ['Topics', 'A Trello board, exported as JSON'],
  ['A whole community', 'The export of another Quorum site'],
] as const

export function SupportedFormats(): ReactNode {
  return (
    <section aria-labelledby="formats" className="mt-4">
      <h2 id="formats" className="text-lead">
        What you can bring
      </h2>
      <dl className="mt-3 grid gap-x-8 gap-y-3 sm:grid-cols-2">
        {formats.map(([what, from]) => (
          <div key={what}>
            <dt className="font-semibold">{what}</dt>
            <dd className="text-fine text-muted">{from}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}
