import { admitsNoMore, type SeriesPrivacy, stricterSeriesPrivacyOf } from '#domains/site/rules-inherited-privacy'

export const privacyNames = ['chathamHouse', 'notesHidden', 'admission'] as const
export type PrivacyName = (typeof privacyNames)[number]

/** The privacy of a date of a series. `given` is what the series last gave it, or null if an earlier release made it. */
export type DatePrivacy = {
  id: string
  privacy: SeriesPrivacy
  given: SeriesPrivacy | null
  hasBoard: boolean
  hasTopics: boolean
}

/** What an edit of a series does to a date. Of the edited settings, it `takes` some and `keeps` its own of others. */
export type PrivacyChange = {
  id: string
  privacy: SeriesPrivacy
  given: SeriesPrivacy
  takes: PrivacyName[]
  keeps: PrivacyName[]
}

export type PrivacyEdit = { before: SeriesPrivacy; after: SeriesPrivacy; site: SeriesPrivacy }

export function differingPrivacyNames(one: SeriesPrivacy, other: SeriesPrivacy): PrivacyName[] {
  return privacyNames.filter((name) => one[name] !== other[name])
}

/** A date follows an edited setting, unless someone changed it on that date, or it would expose the date's topics. */
export function privacyChangeOf(date: DatePrivacy, { before, after, site }: PrivacyEdit): PrivacyChange {
  const { id, privacy } = date
  const given = date.given ?? presumedGivenOf(privacy, before)
  const unchanged = [given, stricterSeriesPrivacyOf(given, site)]
  const wanted = stricterSeriesPrivacyOf(after, site)

  // Every change to a single date goes through its board.
  const isOwn = (name: PrivacyName) => date.hasBoard && unchanged.every((one) => one[name] !== privacy[name])
  const exposesTopics = (name: PrivacyName) => date.hasTopics && isLooser(name, wanted, privacy)

  const edited = differingPrivacyNames(before, after)
  const followed = edited.filter((name) => !isOwn(name) && !exposesTopics(name))
  const differing = edited.filter((name) => wanted[name] !== privacy[name])

  return {
    id,
    privacy: withSettingsOf(wanted, followed, privacy),
    given: withSettingsOf(after, followed, given),
    takes: differing.filter((name) => followed.includes(name)),
    keeps: differing.filter((name) => !followed.includes(name)),
  }
}

/** Without a record, only a setting that is stricter than the series' counts as the date's own. */
function presumedGivenOf(privacy: SeriesPrivacy, series: SeriesPrivacy): SeriesPrivacy {
  const own = privacyNames.filter((name) => isLooser(name, series, privacy))
  return withSettingsOf(series, own, privacy)
}

function isLooser(name: PrivacyName, one: SeriesPrivacy, other: SeriesPrivacy): boolean {
  return name === 'admission' ? !admitsNoMore(other.admission, one.admission) : other[name] && !one[name]
}

function withSettingsOf(source: SeriesPrivacy, names: readonly PrivacyName[], rest: SeriesPrivacy): SeriesPrivacy {
  return { ...seriesPrivacyOf(rest), ...Object.fromEntries(names.map((name) => [name, source[name]])) }
}

export function seriesPrivacyOf({ chathamHouse, notesHidden, admission }: SeriesPrivacy): SeriesPrivacy {
  return { chathamHouse, notesHidden, admission }
}
