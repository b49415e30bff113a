import { Client } from 'pg'

/** The columns that hold what people wrote, by table. */
const contentColumns = {
  AuditEntry: 'detail',
  Board: 'tableNames',
  Entry: 'title formerTitles description author markdown tree sources ideas tags',
  Event:
    'title summary summaryTree place joinDetails questions questionList with links cancelReason inviteNote inviteTopics coverAlt readingPart',
  GuestMessage: 'subject markdown tree',
  Line: 'text',
  LocalMail: 'subject text html headers',
  Mention: 'name label said',
  Notes: 'markdown tree photos',
  NotesTopic: 'title text',
  Offer: 'name answers publicTopic answer',
  OfferMessage: 'text',
  OrganizerInvite: 'title',
  OutgoingMail: 'payload lastError',
  Participant: 'name',
  Person: 'name tags',
  Report: 'what place note',
  Resource: 'title otherNames author line tags',
  Rsvp: 'heldTopics answers doorName importedFrom comment',
  RsvpRequest: 'name topic unpostedTopic answers',
  SearchItem: 'title body names',
  Series: 'title summary place joinDetails questions with coverAlt',
  Site: 'name headline hosts tagline frequency topics',
  SiteProblem: 'title advice',
  SiteText: 'markdown tree',
  Subscription: 'name importedFrom',
  SubscriptionRequest: 'name importedFrom',
  Suggestion: 'title author line tags folder',
  Tag: 'name definition',
  TextVersion: 'markdown',
  Topic: 'title details',
  Venue: 'place directions doorCode photoAlt',
  WalkIn: 'name',
}

/** The keys within JSON that hold what people wrote. */
const contentKeys =
  /^(?:value|alt|title|text|name|label|line|author|details|choices|options|source|message|help|topic|about|caption|From)$/

const greek = 'αβψδεφγηιξκλμνοπώρστθύωχυζ'

/** Replaces each Latin letter with a Greek one. Addresses and checkboxes stay. */
export function toGreek(text: string): string {
  return text.replace(/https?:\/\/\S+|[\w.+-]+@[\w.-]+|\]\([^)]*\)|\[x\]|([A-Za-z])/g, (kept, letter?: string) => {
    if (!letter) return kept
    const other = greek.charAt(letter.toLowerCase().charCodeAt(0) - 97)
    return letter < 'a' ? other.toUpperCase() : other
  })
}

function valueInGreek(value: unknown, isContent = true): unknown {
  if (typeof value === 'string') return isContent ? toGreek(value) : value
  if (Array.isArray(value)) return value.map((one) => valueInGreek(one, isContent))
  if (!value || typeof value !== 'object') return value
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, valueInGreek(one, contentKeys.test(key))]))
}

/** Rewrites all content in Greek letters, so that any English that is still shown is the site's own. */
export async function makeContentGreek(databaseUrl: string): Promise<void> {
  const client = new Client({ connectionString: databaseUrl })
  await client.connect()
  try {
    // Without triggers, the keys of tags stay, and so do the addresses of their pages.
    await client.query('SET session_replication_role = replica')
    for (const [table, names] of Object.entries(contentColumns)) {
      const columns = names
        .split(' ')
        .map((name) => `"${name}"`)
        .join()
      await client.query('BEGIN')
      const { rows } = await client.query(`SELECT ctid, ${columns} FROM "${table}" FOR UPDATE`)
      const update = `UPDATE "${table}" SET (${columns}) = (SELECT ${columns} FROM jsonb_populate_record(NULL::"${table}", $2)) WHERE ctid = $1`
      for (const { ctid, ...row } of rows)
        await client.query(update, [
          ctid,
          Object.fromEntries(Object.entries(row).map(([name, value]) => [name, valueInGreek(value)])),
        ])
      await client.query('COMMIT')
    }
  } finally {
    await client.end()
  }
}
