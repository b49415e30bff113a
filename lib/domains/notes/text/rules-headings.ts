// Not translated in this file: saved notes are parsed by these words, so an edit to a catalog must not change them.
// Those of all languages are recognized at all times. Never remove one, and add none that is a likely topic in another
// language, such as "Résumé". They become parts of regular expressions unescaped.

import { type Language, perLanguage, siteLanguage, testLanguage } from '#lib/language'
import { formatNumber } from '#lib/text/wording'

/** The kinds of board items that get their own subheading below a topic in the draft notes. */
export const groupedLineKinds = ['takeaway', 'decision', 'action', 'link'] as const
export type HeadingKind = (typeof groupedLineKinds)[number] | 'notReached'

/**
 * `aboveTopics` has the headings that always announce the topics, such as "What we discussed". `maybeAboveTopics` has
 * those such as "Notes", whose subheadings are topics only if no topic stands higher.
 */
type NotesWords = Record<HeadingKind, [written: string, ...synonyms: string[]]> &
  Record<'attendance' | 'aboveTopics' | 'maybeAboveTopics' | 'otherSections' | 'proposedBy', string[]> &
  Record<'votes' | 'minutes', [one: string, many: string]> &
  Record<'underAMinute' | 'table' | 'togetherWith' | 'due' | 'untitled', string>

const english: NotesWords = {
  takeaway: ['Takeaways', 'Takeaway', 'Take-aways', 'Take-away'],
  decision: ['Decisions', 'Decision'],
  action: [
    'Actions',
    'Action',
    'Action items',
    'Action item',
    'To-dos',
    'To-do',
    'To dos',
    'To do',
    'Todos',
    'Todo',
    'Next steps',
    'Next step',
  ],
  link: ['Links'],
  notReached: ['Not reached'],
  attendance: ['Attendees', 'Attendance', 'Participants', 'Present', 'Presents', 'Who came', 'Who was there'],
  aboveTopics: ['Topics discussed', 'What we discussed'],
  maybeAboveTopics: ['Agenda', 'Notes', 'Topics'],
  otherSections: ['Attendees', 'Attendance', 'Participants', 'Who came', 'Who was there', 'Resources', 'Summary'],
  proposedBy: ['Proposed by', 'Suggested by'],
  votes: ['vote', 'votes'],
  minutes: ['minute', 'minutes'],
  underAMinute: 'less than a minute',
  table: 'table',
  togetherWith: 'Together with:',
  due: 'by',
  untitled: 'Untitled',
}

const wordsByLanguage: Partial<Record<Language, NotesWords>> = {
  'en-US': english,
  'de-DE': {
    takeaway: ['Erkenntnisse', 'Erkenntnis', 'Wichtigste Erkenntnisse', 'Fazit'],
    decision: ['Entscheidungen', 'Entscheidung', 'Beschlüsse', 'Beschluss'],
    action: ['Aufgaben', 'Aufgabe', 'Nächste Schritte', 'Nächster Schritt', 'Aktionspunkte', 'Zu erledigen'],
    link: ['Links'],
    notReached: ['Nicht besprochen'],
    attendance: ['Anwesend', 'Anwesende', 'Anwesenheit', 'Teilnehmende', 'Teilnehmer'],
    aboveTopics: ['Besprochene Themen', 'Was wir besprochen haben'],
    maybeAboveTopics: ['Tagesordnung', 'Notizen', 'Themen'],
    otherSections: ['Anwesend', 'Anwesende', 'Teilnehmende', 'Teilnehmer', 'Ressourcen', 'Zusammenfassung'],
    proposedBy: ['Vorgeschlagen von'],
    votes: ['Stimme', 'Stimmen'],
    minutes: ['Minute', 'Minuten'],
    underAMinute: 'weniger als eine Minute',
    table: 'Tisch',
    togetherWith: 'Zusammen mit:',
    due: 'bis',
    untitled: 'Ohne Titel',
  },
  'es-ES': {
    takeaway: ['Conclusiones', 'Conclusión', 'Aprendizajes', 'Ideas clave'],
    decision: ['Decisiones', 'Decisión', 'Acuerdos', 'Acuerdo'],
    action: ['Tareas', 'Tarea', 'Acciones', 'Acción', 'Próximos pasos', 'Siguientes pasos'],
    link: ['Enlaces'],
    notReached: ['Sin tratar'],
    attendance: ['Asistentes', 'Asistencia', 'Participantes', 'Presentes'],
    aboveTopics: ['Temas tratados', 'De qué hablamos'],
    maybeAboveTopics: ['Orden del día', 'Notas', 'Temas'],
    otherSections: ['Asistentes', 'Participantes', 'Recursos', 'Resumen'],
    proposedBy: ['Propuesto por'],
    votes: ['voto', 'votos'],
    minutes: ['minuto', 'minutos'],
    underAMinute: 'menos de un minuto',
    table: 'mesa',
    togetherWith: 'Junto con:',
    due: 'para el',
    untitled: 'Sin título',
  },
  'fr-FR': {
    takeaway: ['À retenir', 'A retenir', 'Points clés', 'Enseignements'],
    decision: ['Décisions', 'Décision'],
    action: ['Actions', 'Tâches', 'Tâche', 'À faire', 'A faire', 'Prochaines étapes'],
    link: ['Liens'],
    notReached: ['Non abordés'],
    attendance: ['Présents', 'Présent', 'Présences', 'Personnes présentes'],
    aboveTopics: ['Sujets abordés', 'Ce dont nous avons parlé'],
    maybeAboveTopics: ['Ordre du jour', 'Sujets'],
    otherSections: ['Présents', 'Ressources', 'En résumé', 'Synthèse'],
    proposedBy: ['Proposé par'],
    votes: ['vote', 'votes'],
    minutes: ['minute', 'minutes'],
    underAMinute: 'moins d’une minute',
    table: 'table',
    togetherWith: 'Regroupé avec\u00a0:',
    due: 'pour le',
    untitled: 'Sans titre',
  },
  'pt-BR': {
    takeaway: ['Aprendizados', 'Aprendizado', 'Conclusões', 'Conclusão'],
    decision: ['Decisões', 'Decisão'],
    action: ['Ações', 'Ação', 'Tarefas', 'Tarefa', 'Próximos passos', 'Encaminhamentos'],
    link: ['Links'],
    notReached: ['Não discutidos'],
    attendance: ['Participantes', 'Presentes', 'Presença'],
    aboveTopics: ['Temas discutidos', 'Tópicos discutidos', 'O que discutimos'],
    maybeAboveTopics: ['Pauta', 'Notas', 'Anotações', 'Temas', 'Tópicos'],
    otherSections: ['Participantes', 'Presentes', 'Recursos', 'Resumo'],
    proposedBy: ['Proposto por', 'Sugerido por'],
    votes: ['voto', 'votos'],
    minutes: ['minuto', 'minutos'],
    underAMinute: 'menos de um minuto',
    table: 'mesa',
    togetherWith: 'Junto com:',
    due: 'até',
    untitled: 'Sem título',
  },
  [testLanguage]: {
    takeaway: ['Ťáķéáŵáýšééé'],
    decision: ['Đéçíšíóñšééé'],
    action: ['Áçťíóñšééé'],
    link: ['Ļíñķšéé'],
    notReached: ['Ñóťé ŕéáçĥéđééé'],
    attendance: [],
    aboveTopics: [],
    maybeAboveTopics: [],
    otherSections: [],
    proposedBy: [],
    votes: ['ʋóťééé', 'ʋóťéšéé'],
    minutes: ['ɱíñúťééé', 'ɱíñúťéšééé'],
    underAMinute: 'ļéššé ťĥáñé á ɱíñúťééé',
    table: 'ťáƀļééé',
    togetherWith: 'Ťóĝéťĥéŕééé ŵíťĥé:',
    due: 'ƀýé',
    untitled: 'Úñťíťļéđééé',
  },
}

/** The words that a new draft is written with. */
export const draftWords = (): NotesWords => wordsByLanguage[siteLanguage()] ?? english

export const draftHeadingOf = (kind: HeadingKind): string => draftWords()[kind][0]

const pluralRules = perLanguage((language) => new Intl.PluralRules(language))

export function draftCountOf(count: number, unit: 'votes' | 'minutes'): string {
  const [one, many] = draftWords()[unit]
  return `${formatNumber(count)} ${pluralRules().select(count) === 'one' ? one : many}`
}

const rows = Object.values(wordsByLanguage)

/** A heading as drafts write it, in each language. */
export const writtenHeadingsOf = (kind: HeadingKind): string[] => rows.map((row) => row[kind][0])

const anyOf = (key: keyof NotesWords) =>
  `(?:${rows
    .flatMap((row) => row[key])
    .join('|')
    .replace(/\s/g, '\\s')})`
const labelPattern = (...patterns: string[]) => new RegExp(`^(?:${patterns.join('|')})\\s?:?$`, 'i')

const takeawaysHeading = labelPattern(`(?:key |main )?${anyOf('takeaway')}`)
const decisionsHeading = labelPattern(anyOf('decision'))
const linksHeading = labelPattern(anyOf('link'))

/** Matches a heading whose list items are action items. Such a heading is not a topic. */
export const actionsHeading = labelPattern(anyOf('action'))

/** For PostgreSQL's `~*`, which in the C locale ignores the case of ASCII letters only. */
export const actionWordsSqlPattern = anyOf('action').replace(
  /\P{ASCII}/gu,
  (letter) => `[${letter.toLowerCase()}${letter.toUpperCase()}]`,
)

/** Matches the label of a list in which an empty box means absent. */
export const attendanceLabel = labelPattern(anyOf('attendance'))

/** Matches the start of a line such as "Decision: Use it", and captures the words before the colon. */
export const linePrefix = /^([\p{L} -]{4,30}):\s+/u

export const prefixOf = (line: string): string => linePrefix.exec(line)?.[1] ?? ''

/** Matches a heading that says that the topics follow, such as "What we discussed". */
export const headingAboveTopics = labelPattern(anyOf('aboveTopics'))

/** Also matches "Notes" and the like, which can just as well be a part of one topic, or follow the topics. */
export const headingMaybeAboveTopics = labelPattern(anyOf('aboveTopics'), anyOf('maybeAboveTopics'))

/** Matches headings that structure the notes and are not topics. */
export const structuralHeading = labelPattern(
  anyOf('aboveTopics'),
  anyOf('maybeAboveTopics'),
  anyOf('otherSections'),
  anyOf('untitled'),
  ...groupedLineKinds.flatMap(writtenHeadingsOf),
)

export const isNotReachedHeading = (title: string): boolean => rows.some(({ notReached }) => notReached.includes(title))

/** Whether this stands in for a hidden title, above the notes that were kept. */
export const isUntitled = (title: string): boolean => rows.some(({ untitled }) => untitled === title)

const labels = [
  ['takeaways', takeawaysHeading],
  ['decisions', decisionsHeading],
  ['actions', actionsHeading],
  ['links', linksHeading],
  ['attendance', attendanceLabel],
] as const

export type LabelKind = (typeof labels)[number][0] | 'unreached'

/** What a heading or line such as "Key takeaways:" announces, if it is a label. */
export const kindOfLabel = (words: string): LabelKind | undefined =>
  isNotReachedHeading(words) ? 'unreached' : labels.find(([, label]) => label.test(words))?.[0]

/** Matches "Proposed by" with a name of up to four words. */
export const proposerLine = new RegExp(`^\\(?${anyOf('proposedBy')}\\s?:?(?: \\S+){1,4}$`, 'i')

const number = '\\d{1,9}(?:[,.\\s]\\d{2,3}){0,3}'
const votes = `(${number}) ${anyOf('votes')}`
const time = `(?:${anyOf('underAMinute')}|(?<minutes>${number}) (?:min|${anyOf('minutes')}))`
const table = `${anyOf('table')} \\d{1,2}(?: \\(.+\\))?`

/** Matches "5 votes, 10 minutes, table 2 (Kitchen)". Its groups are the three facts, and the 10 as `minutes`. */
export const factsLine = new RegExp(
  `^(?:(?<votes>${votes})(?:, | · |$))?(?:(?<time>${time})(?:(?:, | · )(?<table>${table}))?)?$`,
)

/** Whether a line has a topic's facts from a board: with votes, or as a draft writes them. An agenda's "5 min" has not. */
export function isBoardFactsLine(words: string, isItalic: boolean): boolean {
  const facts = factsLine.exec(words)?.groups
  if (facts?.votes) return true

  return isItalic && facts?.time !== undefined && !facts.time.endsWith(' min')
}

/** Matches " (5 votes)" after a topic that wasn't reached, and captures "5 votes" and the 5. */
export const votesSuffix = new RegExp(` \\((${votes})\\)(?=\\n?$)`)

export const togetherWithPrefix = new RegExp(`(?<=^|^- )${anyOf('togetherWith')} `)

/** Matches "by May 4" in the brackets after an action. */
export const dueSuffix = new RegExp(`(?<=\\(|, )${anyOf('due')} (?=[^(),]{0,20}\\d)[^(),]{1,30}(?=\\)$)`)
