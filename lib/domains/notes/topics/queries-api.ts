import { linkTargetPathOf } from '#domains/resources/mentions/view'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { textOf } from '#lib/markdown/excerpt'
import { toPlainText } from '#lib/markdown/plain-text'
import { linksIn } from '#lib/markdown/wiki'
import { paths } from '#lib/paths'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import type { ApiNotes, ApiTopic, ApiTopicDetails } from './api.ts'
import { getTopic } from './queries.ts'
import * as store from './store-read.ts'
import { type TopicItem, takeawaysOf } from './view.ts'

const pageSize = { notes: 50, topics: 200 }

export async function listNotesForApi(page: number): Promise<{ notes: ApiNotes[]; next?: number }> {
  const size = pageSize.notes
  const rows = await store.listPublicNotes(db(), { skip: (page - 1) * size, take: size + 1 })
  return { notes: rows.slice(0, size).map(toApiNotes), ...(rows.length > size && { next: page + 1 }) }
}

/** An event's published notes in the API's format, without hidden comments. */
export async function getNotesForApi(slug: string): Promise<Result<ApiNotes & { markdown: string }>> {
  const row = await store.readPublicNotes(db(), slug)
  if (!row) return fail('not-found', 'no-notes', t('We can’t find those notes. They may not be published yet.'))
  return ok({ ...toApiNotes(row), markdown: withoutHiddenComments(row) })
}

export async function listTopicsForApi(page: number): Promise<{ topics: ApiTopic[]; next?: number }> {
  const size = pageSize.topics
  const rows = await store.listTopics(db(), { skip: (page - 1) * size, take: size + 1 })
  return { topics: rows.slice(0, size).map(toApiTopic), ...(rows.length > size && { next: page + 1 }) }
}

export async function getTopicForApi(id: string): Promise<Result<ApiTopicDetails>> {
  const topic = await getTopic({ id })
  if (!topic) return fail('not-found', 'no-such-topic', t('We can’t find that topic.'))
  const links = linksIn(topic.tree).map((link) => ({ label: textOf(link), url: String(link.properties.href) }))
  return ok({
    ...toApiTopic(topic),
    text: toPlainText(topic.tree, env().siteUrl),
    takeaways: takeawaysOf(topic.tree),
    links: links.filter(({ url }) => /^https?:/.test(url)),
    library: topic.library.map(({ kind, slug, title }) => ({
      kind,
      slug,
      title,
      url: linkTargetPathOf({ kind, slug }),
    })),
    earlier: topic.earlier.map(toApiTopic),
    later: topic.later.map(toApiTopic),
  })
}

const toEvent = ({ id, slug, title }: TopicItem['event']) => ({ id, slug, title, url: paths.event(slug) })

function toApiTopic({ id, slug, title, day, event }: TopicItem): ApiTopic {
  return { id, slug, title, url: paths.topic(event.slug, slug), date: day, event: toEvent(event) }
}

function toApiNotes({ event, topics, publishedAt, updatedAt }: store.NotesRow): ApiNotes {
  return {
    url: paths.notes(event.slug),
    date: event.date,
    event: toEvent(event),
    publishedAt: publishedAt?.toISOString() ?? null,
    updatedAt: updatedAt.toISOString(),
    topics: topics.map((topic) => ({ ...topic, url: paths.topic(event.slug, topic.slug) })),
  }
}
