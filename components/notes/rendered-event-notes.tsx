import type { Root } from 'hast'
import type { ReactNode } from 'react'
import { CountDots, maxDots } from '#components/ui/count-dots-and-bar.tsx'
import { Markdown, topHeadingLevel } from '#components/ui/markdown.tsx'
import { type OtherDiscussions, withLaterDiscussions } from '#domains/notes/topics/view-other-discussions'
import {
  type Chapter,
  factsTextOf,
  notesOutlineOf,
  type TopicFacts,
  topicBodyOf,
} from '#domains/notes/topics/view-outline'
import { t } from '#lib/translation/t'
import { NotesParts, rootOf } from './notes-parts.tsx'
import { OtherDiscussionRows } from './other-discussion-rows.tsx'

/** How many levels to shift a text's headings so that the top level becomes h2. */
const headingShiftOf = (tree: Root) => 2 - topHeadingLevel(tree)

/** What the review adds to a topic: beside its title, in its takeaway's place, and at its end. With its `id`, forms outlast a new order. */
export type TopicTools = { id: string } & Record<'edit' | 'takeaway' | 'form', ReactNode>

type Props = {
  tree: Root
  /** True once the event's board is closed. */
  hadClosingRound: boolean
  others?: OtherDiscussions | undefined
  /** In the order of the topics. */
  tools?: readonly TopicTools[]
}

/** An event's notes as readers get them, on their page, in the review and in the editor's preview. */
export function RenderedEventNotes({ tree, hadClosingRound, others, tools = [] }: Props): ReactNode {
  const shift = headingShiftOf(tree)
  const chapters = notesOutlineOf(tree)
  const topics = chapters.filter(({ topic }) => topic)

  return (
    <div className="notes">
      {chapters.map((chapter, at) => {
        const own = tools[topics.indexOf(chapter)]
        return <NotesChapter key={own?.id ?? at} {...{ chapter, shift, hadClosingRound, others }} tools={own} />
      })}
    </div>
  )
}

/** The notes on a single topic, without its title. */
export function RenderedTopicNotes({ tree }: { tree: Root }): ReactNode {
  const { facts, parts } = topicBodyOf(tree.children)

  return (
    <div className="notes">
      <div className="notes-chapter">
        <TopicFactsLine facts={facts} />
        <NotesParts parts={parts} shift={headingShiftOf(tree)} labelLevel={2} />
        {parts.length === 0 ? <p className="text-muted">{t('No one wrote anything down about this topic.')}</p> : null}
      </div>
    </div>
  )
}

type ChapterProps = Omit<Props, 'tree' | 'tools'> & { chapter: Chapter; shift: number; tools: TopicTools | undefined }

function NotesChapter({ chapter: { topic, parts }, shift, hadClosingRound, others, tools }: ChapterProps): ReactNode {
  if (!topic)
    return (
      <div className="notes-chapter notes-between">
        <NotesParts
          parts={withLinksToLater(parts, others)}
          shift={shift}
          labelLevel={2}
          hadClosingRound={hadClosingRound}
        />
      </div>
    )

  const labelLevel = Number(topic.heading.tagName.slice(1)) + shift + 1
  const questions = tools?.takeaway && parts[0]?.kind === 'question' ? 1 : 0

  return (
    <section className="notes-chapter notes-topic">
      <header>
        <Markdown tree={rootOf([topic.heading])} shift={shift} className="entry notes-title" />
        <TopicFactsLine facts={topic.facts} />
        {tools?.edit}
      </header>
      <NotesParts parts={parts.slice(0, questions)} shift={shift} labelLevel={labelLevel} />
      {tools?.takeaway}
      <NotesParts parts={parts.slice(questions)} shift={shift} labelLevel={labelLevel} />
      {others ? <OtherDiscussionRows title={topic.title} others={others} labelLevel={labelLevel} /> : null}
      {tools?.form}
    </section>
  )
}

function withLinksToLater(parts: Chapter['parts'], others: OtherDiscussions | undefined): Chapter['parts'] {
  if (!others) return parts

  return parts.map((part) =>
    part.kind === 'unreached'
      ? { ...part, blocks: part.blocks.map((block) => withLaterDiscussions(block, others)) }
      : part,
  )
}

function TopicFactsLine({ facts }: { facts: TopicFacts }): ReactNode {
  const { votes } = facts
  const text = factsTextOf(facts)
  if (!text) return null

  return (
    <p className="notes-facts fact">
      {votes && votes.count <= maxDots ? (
        <span aria-hidden="true" className="flex">
          <CountDots filled={votes.count} label={votes.text} />
        </span>
      ) : null}
      {text}
    </p>
  )
}
