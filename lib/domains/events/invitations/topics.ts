import { createHash } from 'node:crypto'
import type { TeaserTopic, TopicTeaser } from '#domains/events/mail-parts/mail'
import type { MailBlock } from '#domains/mail/render-html-and-text'
import { topicGroupsOf } from './rules-posts.ts'

// Anyone can propose or reword a topic, so emails list only titles that an organizer has approved: in published notes, or by
// accepting them. Accepted titles are stored as hashes, so a deleted topic leaves no copy of its text.

const maxTopics = 5

/** Keeps the hashes within the limit of `topicHashes` in schema.ts. */
const maxAccepted = 50

type EventWithTopics = { id: string; inviteTopics: string }

export type MailTopics = {
  /** The first of the approved topics. */
  approved: TeaserTopic[]
  /** The same, as an email lists them now. Empty if there are none. */
  blocks: MailBlock[]
  /** How many topics are on the board, approved or not. Zero while they are secret. */
  countOnBoard: number
  /** A takeaway from last time's published notes. */
  lastTime: MailBlock[]
  /** What an organizer is shown: the first topics, approved or not. */
  preview: {
    blocks: MailBlock[]
    /** Those of its titles that aren't approved yet. */
    newTitles: string[]
    /** Saving this as `Event.inviteTopics` accepts its titles, and keeps those that were accepted before. */
    hashes: string
  }
}

const hashOf = (title: string) => createHash('sha256').update(title).digest('hex').slice(0, 32)

export async function readMailTopics(event: EventWithTopics, teaser: TopicTeaser): Promise<MailTopics> {
  const { topics, countOnBoard, lastTime } = await teaser(event)
  const isAccepted = ({ title }: TeaserTopic) => event.inviteTopics.includes(hashOf(title))
  const isApproved = (topic: TeaserTopic) => topic.isInNotes || isAccepted(topic)

  const approved = topics.filter(isApproved).slice(0, maxTopics)
  const first = topics.slice(0, maxTopics)
  const toKeep = [...first, ...topics.slice(maxTopics).filter(isAccepted)].slice(0, maxAccepted)

  return {
    approved,
    blocks: topicBlocksOf(approved),
    countOnBoard,
    lastTime,
    preview: {
      blocks: topicBlocksOf(first),
      newTitles: first.filter((topic) => !isApproved(topic)).map(({ title }) => title),
      hashes: toKeep.map(({ title }) => hashOf(title)).join('.'),
    },
  }
}

function topicBlocksOf(topics: readonly TeaserTopic[]): MailBlock[] {
  return topicGroupsOf(topics).map(({ heading, titles }) => ({ heading, notes: titles }))
}
