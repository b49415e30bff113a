import { type Answer, parseQuestions } from '#domains/events/rules-rsvp-questions'
import { db } from '#lib/db/client'
import { type Event, Prisma } from '#lib/db/generated/client'
import { fitsForm, latestAnswersTo } from './rules-earlier-answers.ts'

/** The SQL version of `hasSavedAnswers`, for the RSVP with this alias. */
export function hasSavedAnswersSql(alias: 'r' | 'other'): Prisma.Sql {
  return Prisma.raw(`(${alias}."answeredAt" IS NOT NULL OR ${alias}."answers" <> '[]')`)
}

type AskingEvent = Pick<Event, 'id' | 'seriesId' | 'questions'>
type SavedRow = { personId: string; questions: string; answers: Answer[] }

/**
 * By person id: the latest answers in the series of those regulars who have saved none for this event. They are only
 * shown, never copied, since stored answers mean that the guest has acted.
 */
export async function readEarlierAnswers(
  event: AskingEvent,
  personIds: readonly string[],
): Promise<Map<string, Answer[]>> {
  if (!event.seriesId) return new Map()

  const savedAt = Prisma.sql`coalesce(other."answeredAt", other."createdAt")`
  // Of a person's dates that asked and answered the same questions, only the latest can matter.
  const sameQuestions = Prisma.sql`r."personId", asked."questions", jsonb_path_query_array(other."answers", '$[*].question')`
  const rows = await db().$queryRaw<SavedRow[]>`
    SELECT "personId", "answers", "questions" FROM (
      SELECT DISTINCT ON (${sameQuestions}) r."personId", other."answers", asked."questions", asked."startsAt", ${savedAt} AS "savedAt"
        FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId"
        JOIN "SeriesRegular" g ON g."seriesId" = e."seriesId" AND g."personId" = r."personId"
        JOIN "Rsvp" other ON other."personId" = r."personId" AND ${hasSavedAnswersSql('other')}
        JOIN "Event" asked ON asked."id" = other."eventId" AND asked."seriesId" = e."seriesId"
       WHERE e."id" = ${event.id}::uuid AND r."personId" = ANY(${personIds}::uuid[]) AND r."status" <> 'cancelled'
         AND NOT ${hasSavedAnswersSql('r')} AND ${savedAt} < e."overAt"
       ORDER BY ${sameQuestions}, "savedAt" DESC, asked."startsAt" DESC
    ) latest ORDER BY "savedAt" DESC, "startsAt" DESC`

  const questions = parseQuestions(event.questions)
  const savedOf = (row: SavedRow) => ({ questions: parseQuestions(row.questions), answers: row.answers })
  const byPerson = Map.groupBy(rows, ({ personId }) => personId)
  return new Map([...byPerson].map(([personId, own]) => [personId, latestAnswersTo(questions, own.map(savedOf))]))
}

/** Those of a regular's earlier answers that fill this event's form. */
export async function readEarlierAnswersForForm(event: AskingEvent, personId: string): Promise<Answer[]> {
  const questions = parseQuestions(event.questions)
  if (questions.length === 0) return []

  const answers = (await readEarlierAnswers(event, [personId])).get(personId) ?? []
  return answers.filter((answer) => fitsForm(questions, answer))
}
