import { type Answer, questionsOf } from '#domains/events/rules-rsvp-questions'
import { db } from '#lib/db/client'
import { type Event, Prisma } from '#lib/db/generated/client'
import { latestAnswersTo } from './rules-earlier-answers.ts'

/** The SQL version of `hasSavedAnswers`, for the RSVP with this alias. */
export function hasSavedAnswersSql(alias: 'r' | 'other'): Prisma.Sql {
  return Prisma.raw(`(${alias}."answeredAt" IS NOT NULL OR ${alias}."answers" <> '[]')`)
}

type SavedRow = Pick<Event, 'questions' | 'questionList'> & { personId: string; answers: Answer[] }

/**
 * By person id: the latest answers in the series of those regulars who have saved none for this event. They are only
 * shown, never copied, since stored answers mean that the guest has acted.
 */
export async function readEarlierAnswers(
  event: Pick<Event, 'id' | 'seriesId' | 'questions' | 'questionList'>,
  personIds: readonly string[],
): Promise<Map<string, Answer[]>> {
  const questions = questionsOf(event).filter(({ withdrawn }) => !withdrawn)
  if (!event.seriesId || questions.length === 0) return new Map()

  const savedAt = Prisma.sql`coalesce(other."answeredAt", other."createdAt")`
  const rows = await db().$queryRaw<SavedRow[]>`
    SELECT r."personId", other."answers", asked."questions", asked."questionList"
      FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId"
      JOIN "SeriesRegular" g ON g."seriesId" = e."seriesId" AND g."personId" = r."personId"
      JOIN "Rsvp" other ON other."personId" = r."personId" AND ${hasSavedAnswersSql('other')}
      JOIN "Event" asked ON asked."id" = other."eventId" AND asked."seriesId" = e."seriesId"
     WHERE e."id" = ${event.id}::uuid AND r."personId" = ANY(${personIds}::uuid[]) AND r."status" <> 'cancelled'
       AND NOT ${hasSavedAnswersSql('r')} AND ${savedAt} < e."overAt"
     ORDER BY ${savedAt} DESC, asked."startsAt" DESC`

  const savedOf = (row: SavedRow) => ({ questions: questionsOf(row), answers: row.answers })
  const byPerson = Map.groupBy(rows, ({ personId }) => personId)
  return new Map([...byPerson].map(([personId, own]) => [personId, latestAnswersTo(questions, own.map(savedOf))]))
}
