import type { ReactNode } from 'react'
import { Section } from '#components/layout/page.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import type { EntrySource, EntryView } from '#domains/resources/library/view-library-page'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { t, tIn } from '#lib/translation/t'

export function LibraryPageSources({ sources }: { sources: readonly EntrySource[] }): ReactNode {
  if (sources.length === 0) return null
  const list = sources.map(({ label, url }, at) => (
    <span key={`${label} ${url}`} dir="auto" className="wrap-anywhere">
      {at === 0 ? '' : at === sources.length - 1 ? ` ${tIn('before the last item of a list', 'and')} ` : ', '}
      {url ? (
        <a href={url} rel="noopener nofollow">
          {label}
        </a>
      ) : (
        label
      )}
    </span>
  ))
  return (
    <p className="mt-10 max-w-[40rem] border-line border-t pt-5 text-muted">
      {tRich('Based on {sources}', { sources: list })}
    </p>
  )
}

/** If the next event’s board accepts topics, each question has a link to propose it there. */
export function DiscussionQuestions({ ideas, board }: { ideas: readonly string[]; board: string | null }): ReactNode {
  if (ideas.length === 0) return null
  return (
    <Section title={t('Bring one to the table')} aside={board ? null : t('for the next event')}>
      <ul className="max-w-[40rem] border-line border-t">
        {ideas.map((idea) => (
          <li
            key={idea}
            className="flex flex-wrap items-baseline justify-between gap-x-6 gap-y-1 border-line border-b py-3"
          >
            <span dir="auto" className="min-w-0 flex-1 basis-72 wrap-anywhere">
              {idea}
            </span>
            {board ? (
              <TextLink href={paths.proposeIdea(board, idea)}>
                {t('Propose it')}
                <span className="sr-only">: {idea}</span>
              </TextLink>
            ) : null}
          </li>
        ))}
      </ul>
    </Section>
  )
}

export function AdjacentPageLinks({ newer, older }: Pick<EntryView, 'newer' | 'older'>): ReactNode {
  if (!newer && !older) return null
  return (
    <nav aria-label={t('More from the library')} className="entry-neighbours">
      {newer ? <AdjacentPageLink word={t('Newer')} entry={newer} /> : null}
      {older ? <AdjacentPageLink word={t('Older')} entry={older} /> : null}
    </nav>
  )
}

function AdjacentPageLink({ word, entry }: { word: string; entry: { slug: string; title: string } }): ReactNode {
  return (
    <p>
      <span className="fact block text-muted">{word}</span>
      <span dir={directionOf(entry.title)} className="heading text-lead wrap-anywhere">
        <TextLink href={paths.entry(entry.slug)} className="title-link">
          {entry.title}
        </TextLink>
      </span>
    </p>
  )
}
