import type { Meaning } from '#domains/import/planned-item-types'

// Not translated in this file: words to look for, in many languages.

// This file lists the words that mark a person's status in an imported list. A word that is missing here never gets
// someone imported by mistake, since the organizer is asked about unknown statuses.

/**
 * A person's status in an imported list. If a guest has several rows, a valid ticket in one overrides a `no` in
 * another, but never an `unsubscribed`.
 */
export type Status = Meaning | 'unsubscribed' | 'unknown'

/** Only the letters of a text, in lower case and without accents. */
export function lettersOf(text: string): string {
  return text.slice(0, 100).normalize('NFKD').toLowerCase().replace(/\P{L}/gu, '')
}

export function parseNormalizedWordList(list: string): string[] {
  return list.split(',').map(lettersOf)
}

const withMeaning = <T>(meaning: T, list: string) =>
  parseNormalizedWordList(list).map((word) => [word, meaning] as const)

const statusWords = new Map<string, Status>([
  ...withMeaning<Status>(
    'unsubscribed',
    `unsubscribed, unsubscribe, opted out, opt-out, do not email, do not contact, undeliverable, bounced, bouncing, no email, hard bounce, cleaned,
    complained, spam, suppressed, blocked, blocklisted, blacklisted, banned, abgemeldet, abbestellt, désabonné, désinscrit,
    dado de baja, disiscritto, descadastrado, afgemeld, uitgeschreven`,
  ),
  ...withMeaning<Status>(
    'no',
    `not going, not attending, not coming, not subscribed, never subscribed, declined, rejected, canceled, cancelled, withdrawn,
    removed, deleted, refunded, inactive, disabled, archived, abgesagt, storniert, erstattet, inaktiv, annulé, annulée, remboursé,
    refusé, cancelado, cancelada, reembolsado, annullato, rimborsato, geannuleerd`,
  ),
  ...withMeaning<Status>('unconfirmed', 'invited, maybe, tentative, unconfirmed, unactivated, eingeladen, unbestätigt'),
  ...withMeaning<Status>('to-approve', 'pending approval, pending, to approve'),
  ...withMeaning<Status>('waitlist', 'waitlist, waitlisted, waiting list, offered, warteliste, liste d’attente'),
  ...withMeaning<Status>(
    'yes',
    `going, approved, accepted, attending, attended, checked in, confirmed, registered, complete, completed, paid, subscribed,
    opted in, active, enabled, regular, premium, angemeldet, bestätigt, zugesagt, aktiv, abonniert, abonné, inscrit, confirmé,
    actif, suscrito, confirmado, activo, ativo, inscrito, iscritto, confermato, attivo, aangemeld, bevestigd, actief`,
  ),
])

/** The status that a cell's word means, whatever its column; undefined if the word is unknown. */
export function personStatusOfCell(cell: string, forGuests: boolean): Status | undefined {
  const word = /[\d?]/.test(cell) ? '' : lettersOf(cell)
  const status = statusWords.get(word)
  if (forGuests) return status
  // For subscribers, "pending" means unconfirmed, and people who wait for a seat or for approval count as signed up.
  return word === 'pending' ? 'unconfirmed' : status === 'waitlist' || status === 'to-approve' ? 'yes' : status
}

const answers = new Map([
  ...withMeaning(true, 'yes, y, true, ja, wahr, oui, vrai, sí, sim, verdadero, vero, waar, tak, kyllä, да, はい, 是'),
  ...withMeaning(false, 'no, n, false, nein, falsch, non, faux, não, falso, nee, nej, nei, nie, ei, нет, いいえ, 否'),
])

export function yesOrNoIn(cell: string): boolean | undefined {
  if (cell === '1' || cell === '0') return cell === '1'
  return /[\d?]/.test(cell) ? undefined : answers.get(lettersOf(cell))
}

/** Builds a test for the words in a space-separated list. `*` is a wildcard. */
function makeWildcardWordMatcher(list: string): (word: string) => boolean {
  const pattern = new RegExp(`^(?:${list.trim().replace(/\s+/g, '|').replaceAll('*', '.*')})$`)
  return (word) => pattern.test(word)
}

const isStatusWord = makeWildcardWordMatcher('*status statut estado stato etat state')
const isNegation = makeWildcardWordMatcher('no not non dont never kein* nicht pas sans nao geen niet')
const isMailWord = makeWildcardWordMatcher('email* mail* contact')
const isFillerWord =
  makeWildcardWordMatcher(`a all am an are at be by can date datum de did do e el em fecha for from has i is le like may me on our
  receive the this time timestamp to us utc want was we will would you your event attendee guest member order ticket`)
const isMarketingWord = makeWildcardWordMatcher('newsletter* marketing updates')
const isSignUpWord =
  makeWildcardWordMatcher(`subscribe subscribed subscription optin consent* accepts active enabled confirm confirmed verified approv*
  rsvp attend attending attendance coming going registered registration abonniert abonne angemeldet einwilligung teilnahme
  zusage inscrit suscrito inscrito iscritto`)
const isUnsubscribeWord =
  makeWildcardWordMatcher(`unsub* optout disabled bounce* blocked blocklist* blacklist* banned suppress* complain* spam clean
  cleaned abgemeldet abmeld* abbestell* desabonn* desinscri* baja disiscri* descadastr* afgemeld uitgeschreven`)
const isCancelWord =
  makeWildcardWordMatcher(`cancel* refund* delet* remov* withdr* declin* inactive archived ended abgesagt absage storn* erstatt*
  annul* rembours* reembols* rimbors* geannuleerd`)
const isWaitlistWord = makeWildcardWordMatcher('waitlist* warteliste')
const isConsentWord = makeWildcardWordMatcher('subscri* confirm* agree* permission gdpr dsgvo rgpd')
const isIdentifierWord = makeWildcardWordMatcher('id uuid ip url link token number no nr')
const isOpenQuestion = makeWildcardWordMatcher(
  'what whats which how where who why anything welche* wie woher woruber quel* cual como',
)
/** Matches header words such as "diet" or "shirt". A yes or no in such a column never means an opt-out. */
const isPersonalDetailWord = makeWildcardWordMatcher(
  'firsttime checkin vegetari* vegan diet* allerg* shirt photo* wheelchair speaker volunteer*',
)
const isPlaceWord =
  makeWildcardWordMatcher(`city town country region province zip postal postcode address location shipping billing home work stadt ort
  land plz ville pays ciudad pais cidade citta stad woonplaats`)
const isProfileFieldWord =
  makeWildcardWordMatcher(`*name first company organi* employer school job title role position team department industry phone mobile
  gender pronouns age birth* language locale timezone cc ticket* ordertype price tier* plan paid amount currency fees coupon discount
  quantity guests brings joins host source through imported referr* utm tags labels note notes comment* topic* answers question*
  feedback rating level experience track size created updated changed joined last expiry attended rsvped linkedin github twitter
  website firma unternehmen anrede telefon rolle entreprise societe telephone empresa telefono azienda bedrijf`)

/** Headers from Substack, Mailchimp, Google Groups and Quorum whose name or values look like a status, but are none. */
const misleadingHeaders =
  parseNormalizedWordList(`active_subscription, OPTIN_TIME, confirmed from, posting permissions, time zone,
  join year, join month, join day, join hour, join minute, join second`)

/** How to interpret a column's cells, going by its header. */
export type ColumnRules = {
  /**
   * When to treat the column as a status, and so ask the organizer about its unknown values.
   * `if-mixed`: if it has both yes and no, dates with gaps, or a few repeated words.
   * `if-any`: like `if-mixed`, and also if all values are yes, or all are no.
   * `if-answers`: only if its values are yes and no.
   * `unless-codes`: always, unless its values are state codes like "CA" and "NY".
   */
  asks: 'always' | 'if-any' | 'if-mixed' | 'if-answers' | 'unless-codes' | 'never'
  /** The status that each kind of cell means: a yes, a no, a date or an empty cell. `empty` defaults to `yes`. */
  yes?: Status
  no?: Status
  date?: Status
  empty?: Status
  /** Whether the header is negative, like "Unsubscribed". In such a column, even "confirmed" could mean an opt-out. */
  inverts?: boolean
  isStatus?: boolean
  /** Matches the words that mean yes only under this header. */
  yesWords?: RegExp
  /** Matches the values that are no status under this header: numbers under a count, or codes under a state. */
  neutral?: RegExp | undefined
  /** Also asks about a no within a note, and about the empty cells of a checkbox. */
  askAboutWords?: boolean
  /** Finds a status within a cell of free words, and the part that shows it. */
  statusIn?: (cell: string) => [Status, string] | undefined
}

function splitHeaderIntoWords(header: string): string[] {
  return header
    .slice(0, 300)
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, '')
    .replace(/\P{L}+/gu, ' ')
    .replace(/\b(opt|check|wait|first|order)(?:ed|ing)? (in|out|list|time|type)/g, '$1$2')
    .split(' ')
    .filter(Boolean)
}

const isOptOutWord = makeWildcardWordMatcher(
  'unsub* optout canceled cancelled refunded removed withdrawn bounced abgemeldet storniert desabonn*',
)

/** Finds words in a remark or tag that may mean an opt-out, as in "asked to be removed". Undefined if it has none. */
export function findOptOutWords(cell: string, forGuests: boolean): string | undefined {
  const all = splitHeaderIntoWords(cell)
  const isRefused = (word: string) => isMailWord(word) || (!forGuests && isMarketingWord(word))
  const at = all.findIndex((word, at) => isRefused(word) && isNegation(all[at - 1] ?? ''))
  return all.find(isOptOutWord) ?? (at < 0 ? undefined : `${all[at - 1]} ${all[at]}`)
}

/** Matches statuses that harmless sentences have too, as in "disabled access". */
const isEverydayWord = makeWildcardWordMatcher('disabled spam blocked cleaned bouncing')

/** Finds a status that means no within a sentence, as in "not coming this time". Undefined if it has none. */
export function findRefusalWords(text: string): string | undefined {
  const all = splitHeaderIntoWords(text).map((word) => (word === 'remove' ? 'removed' : word))
  const saysNo = (run: string) => ['no', 'unsubscribed'].includes(statusWords.get(run) ?? '') && !isEverydayWord(run)
  const runs = all.flatMap((_, at) => [1, 2, 3].map((length) => all.slice(at, at + length)))
  return runs.find((run) => saysNo(run.join('')))?.join(' ')
}

const isPositiveWord = (word: string) => isSignUpWord(word) || isMarketingWord(word)
const isNegativeWord = (word: string) => isUnsubscribeWord(word) || isCancelWord(word)

type HeaderWords = {
  all: string[]
  /** The words that say what the column is about: all but those such as "the", "email", "status" and "not". */
  core: string[]
  negated: boolean
  inverts: boolean
}

function headerWordsOf(header: string): HeaderWords {
  const all = splitHeaderIntoWords(header)
  const core = all.filter((word) => ![isFillerWord, isMailWord, isStatusWord, isNegation].some((test) => test(word)))
  const negated = all.some(isNegation)
  return { all, core, negated, inverts: negated || core.some(isNegativeWord) }
}

const hasOnly = (words: readonly string[], test: (word: string) => boolean) => words.length > 0 && words.every(test)

const isCountWord = makeWildcardWordMatcher('count counts number num total alltime anzahl noshows')
/** Lists what is harmless to count, since a list of negative words would miss some, such as "abuse". */
const isHarmlessToCount =
  makeWildcardWordMatcher(`of event* meetup* meeting* session* rsvp* yes maybe approved attended attendance* registration* registered
  hosted checkin* guest* attendee* ticket* order* purchase* payment* donation* seat* visit* login* open* click* view* post* comment*
  talk* topic* vote* referral* invite* email* message* sent received past previous`)

function namesHarmlessCount(header: string): boolean {
  // In "No shows" and "All time 'No' RSVPs", the no is about earlier events. In "No. of", it means number.
  const words = splitHeaderIntoWords(header.replace(/^#/, 'number '))
    .join(' ')
    .replace('all time', 'alltime')
    .replace(/\bno show(?:s| count)\b/, 'noshows')
    .replace(/\bno rsvps\b/, 'rsvps')
    .replace(/^no of\b/, 'number of')
    .split(' ')
  return words.some(isCountWord) && words.every((word) => isCountWord(word) || isHarmlessToCount(word))
}

const isJoiningWord = makeWildcardWordMatcher(
  '*status sign* opt* regist* enrol* invit* accept* verif* list membership email* book* order* ticket* reserv* notif*',
)

function mayNameRegion({ all, inverts }: HeaderWords): boolean {
  const isAboutSignUp = [isPositiveWord, isConsentWord, isWaitlistWord, isJoiningWord].some((test) => all.some(test))
  return all.includes('state') && !inverts && !isAboutSignUp
}

/** The states of the US, Canada and Australia. Other capitals, such as "NO", may be a status. */
const stateCodes = `AL AK AZ AR CA CO CT DC DE FL GA HI IA ID IL IN KS KY LA MA MD ME MI MN MO MS MT NC ND NE NH NJ NM NV NY OH OK OR PA
  PR RI SC SD TN TX UT VA VT WA WI WV WY AB BC MB NB NL NS NT NU ON PE QC SK YT ACT NSW QLD SA TAS VIC`
const stateCode = new RegExp(`^(?:${stateCodes.replace(/\s+/g, '|')})$`)

const googleGroupRules: ColumnRules = {
  asks: 'always',
  yesWords: /^(?:member|owner|manager|(?:all )?email|digest|abridged)$/i,
}

/** How to interpret a column's cells. A yes or no gets a meaning only if every word of the header is known. */
export function columnRulesOf(header: string, forGuests: boolean): ColumnRules {
  const words = headerWordsOf(header)
  const { all, core, inverts } = words

  const namesCode = isIdentifierWord(all.at(-1) ?? '') && all.at(-2) !== 'yes'
  if (/^(?:group status|email preference)$/.test(all.join(' '))) return googleGroupRules
  if (namesCode || misleadingHeaders.includes(all.join(''))) return { asks: 'never' }
  if (forGuests && hasOnly(core, isPositiveWord) && core.some(isMarketingWord)) return { asks: 'never' }

  const yes = meaningOfYesUnderNegativeHeader(words, forGuests)
  if (yes) return { asks: 'always', yes, date: yes, no: 'yes', inverts: true }

  const mayBePlace = all.includes('state') && all.every((word) => word === 'state' || isPlaceWord(word))
  if (mayBePlace) return { asks: all.length > 1 ? 'never' : 'unless-codes' }

  if (all.some(isStatusWord)) {
    const isPositive = !inverts && core.every(isPositiveWord)
    const neutral = mayNameRegion(words) ? stateCode : undefined
    return { asks: 'always', isStatus: true, inverts, neutral, ...(isPositive && { yes: 'yes', no: 'no' }) }
  }

  if (hasOnly(core, isPositiveWord)) return { asks: 'always', yes: 'yes', date: 'yes', no: 'no', empty: 'unknown' }
  return { ...rulesOfUnclearHeader(words), neutral: namesHarmlessCount(header) ? /^\d+(?:[.,]0+)?$/ : undefined }
}

/** The status that a yes means under a header such as "Unsubscribed" or "No emails"; undefined for other headers. */
function meaningOfYesUnderNegativeHeader({ all, core, negated }: HeaderWords, forGuests: boolean): Status | undefined {
  if (negated) {
    const isAboutMail = core.length === 0 && all.some(isMailWord)
    return isAboutMail || hasOnly(core, isPositiveWord) ? 'no' : undefined
  }

  if (hasOnly(core, isNegativeWord)) return core.some(isUnsubscribeWord) ? 'unsubscribed' : 'no'
  if (hasOnly(core, isWaitlistWord)) return forGuests ? 'waitlist' : 'yes'
  return undefined
}

/** When to ask the organizer about a column whose header doesn't say what its cells mean. */
function rulesOfUnclearHeader({ all, core, negated, inverts }: HeaderWords): ColumnRules {
  if (core.some((word) => isPositiveWord(word) || isNegativeWord(word) || isConsentWord(word)))
    return { asks: 'if-any', inverts }

  const isProfileField = all.length <= 3 && !negated && (all.some(isProfileFieldWord) || all.some(isPlaceWord))
  if (isProfileField || all.some(isPersonalDetailWord)) return { asks: 'never' }
  if (isOpenQuestion(all[0] ?? '')) return { asks: 'if-answers', inverts }

  // The header is unknown. If it is short, it may be "Unsubscribed" in another language, so ask even if all rows agree.
  return { asks: all.length <= 2 ? 'if-any' : 'if-mixed', inverts }
}

/** Like `columnRulesOf`, for the column that the organizer chose as the status column. */
export function statusColumnRulesOf(header: string, forGuests: boolean): ColumnRules {
  const usual = columnRulesOf(header, forGuests)
  return usual.asks === 'always' || usual.inverts
    ? { ...usual, asks: 'always', neutral: undefined }
    : columnRulesOf('status', forGuests)
}
