import type { Element, Root } from 'hast'
import { Gavel, Lightbulb, ListChecks } from 'lucide'
import type { ReactNode } from 'react'
import { itemFactsOf } from '#components/resources/library-item-list.tsx'
import { IconListRow } from '#components/search/icon-list-row.tsx'
import { Card } from '#components/ui/card.tsx'
import { CountDots, maxDots } from '#components/ui/count-dots-and-bar.tsx'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import { Markdown, topHeadingLevel } from '#components/ui/markdown.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import {
  type LibraryItemsByHref,
  type LinkedLibraryItem,
  notesOutlineOf,
  type Outline,
  type ShownPart,
  type TopicBody,
  topicBodyOf,
} from '#lib/notes/topics/view-outline'
import { paths } from '#lib/paths'
import { itemPath } from '#lib/resources/library/view-library'
import { type NextBoard, toTopicTitle } from '#lib/resources/mentions/view'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'

type Text = { tree: Root; known: LibraryItemsByHref }

const rootOf = (children: Element[]): Root => ({ type: 'root', children })

/** How many levels to shift a text's headings so that the top level becomes h2. */
const headingShiftOf = (tree: Root) => 2 - topHeadingLevel(tree)

/** Renders an event's notes. If there is a `next` board, topics from a board get a "Propose again" link. */
export function RenderedEventNotes({ tree, known, next }: Text & { next: NextBoard | null }): ReactNode {
  const { chapters, ...summary } = notesOutlineOf(tree, known)
  const shift = headingShiftOf(tree)
  const hasTopics = chapters.some(({ topic }) => topic)
  return (
    <>
      <Takeaways {...summary} />
      {chapters.map(({ topic, parts }, at) => {
        const key = `chapter-${at}`
        const text = <NotesSections parts={parts} shift={shift} />
        if (!topic)
          return (
            <div key={key} className={cx('notes-parts', !hasTopics && 'card')}>
              {text}
            </div>
          )
        return (
          <Card key={key} as="section" className="notes-parts">
            <header className="flex flex-wrap items-baseline gap-x-6 gap-y-1">
              <Markdown tree={rootOf([topic.heading])} shift={shift} className="entry notes-title" />
              <TopicMetadataLine {...topic} />
            </header>
            {text}
            {next && topic.facts ? (
              <p className="fact print:hidden">
                <TextLink href={paths.proposeIdea(next.slug, toTopicTitle(topic.title))} className="touch">
                  {t('Propose again')}
                  <span className="sr-only">: {topic.title}</span>
                </TextLink>
              </p>
            ) : null}
          </Card>
        )
      })}
    </>
  )
}

/** Renders the notes on a single topic as a card, without the topic's title. */
export function TopicNotesCard({ tree, known }: Text): ReactNode {
  const { parts, ...facts } = topicBodyOf(tree.children, known)
  return (
    <Card className="notes-parts">
      <TopicMetadataLine {...facts} />
      <NotesSections parts={parts} shift={headingShiftOf(tree)} />
      {parts.length === 0 ? <p className="text-muted">{t('No one wrote anything down about this topic.')}</p> : null}
    </Card>
  )
}

function Takeaways({ lead, digest }: Omit<Outline, 'chapters'>): ReactNode {
  if (lead.length > 0)
    return (
      <Card as="section" tone="remember">
        <Markdown tree={rootOf(lead)} shift={headingShiftOf(rootOf(lead))} className="entry notes-label" />
      </Card>
    )
  if (digest.length === 0) return null
  return (
    <Card as="section" tone="remember" aria-labelledby="takeaways">
      <div className="prose-quorum notes-label">
        <h2 id="takeaways">{t('If you read nothing else')}</h2>
        <ul>
          {digest.map(({ text, anchor }, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: takeaways can have the same text, and their order does not change
            <li key={at} dir={directionOf(text)} className="wrap-anywhere">
              {anchor ? (
                <a href={`#${anchor}`} className="title-link">
                  {text}
                </a>
              ) : (
                text
              )}
            </li>
          ))}
        </ul>
      </div>
    </Card>
  )
}

function TopicMetadataLine({ votes, facts }: Omit<TopicBody, 'parts'>): ReactNode {
  if (!facts) return null
  return (
    <p className="fact flex flex-wrap items-center gap-x-2.5 text-muted">
      {votes && votes <= maxDots ? (
        <span aria-hidden="true" className="flex">
          <CountDots filled={votes} label={facts} />
        </span>
      ) : null}
      {facts}
    </p>
  )
}

const icons = { takeaways: Lightbulb, decisions: Gavel, actions: ListChecks }

function NotesSections({ parts, shift }: { parts: readonly ShownPart[]; shift: number }): ReactNode {
  return parts.map((part, at) => {
    const key = `part-${at}`
    if (part.kind === 'entries') return <LinkedLibraryItems key={key} entries={part.entries} />
    const { kind, blocks, isTitled } = part
    const text = { tree: rootOf(blocks), shift }
    const classes = cx('entry', isTitled && 'notes-label')
    if (kind === 'text' || kind === 'question' || kind === 'unreached')
      return <Markdown key={key} {...text} className={cx(classes, `notes-${kind}`)} />
    return (
      <div key={key} className={`notes-callout notes-${kind}`}>
        <Icon of={icons[kind]} size={18} />
        <Markdown {...text} className={classes} />
      </div>
    )
  })
}

function LinkedLibraryItems({ entries }: { entries: readonly LinkedLibraryItem[] }): ReactNode {
  return (
    <ul aria-label={t('In our library')} className="notes-entries">
      {entries.map(({ item, href, said }, at) => {
        // An internal link keeps its original href, which may point to a section of the library item.
        const isInternal = href.startsWith('/')
        return (
          <IconListRow
            // biome-ignore lint/suspicious/noArrayIndexKey: a link can be repeated, and the order does not change
            key={at}
            kind={item.kind}
            title={item.title}
            href={isInternal ? href : itemPath(item)}
            facts={itemFactsOf(item)}
          >
            {said}
          </IconListRow>
        )
      })}
    </ul>
  )
}
