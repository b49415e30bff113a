export type SeedPerson = { name: string; email: string; role: 'member' | 'organizer'; timeZone: string }

/** The texts from `about` to `imprint` are Markdown. */
export type SeedSite = {
  name: string
  headline: string
  tagline: string
  frequency: string
  timeZone: string
  about: string
  format: string
  credits: string
  problems: string
  call: string
  conduct: string
  privacy: string
  imprint: string
  topics: string[]
  contactEmail: string
}

/** `date` is `YYYY-MM-DD` in `timeZone`. A past event may have no time. `notes` is Markdown. */
export type SeedEvent = {
  slug: string
  title: string
  summary: string
  date: string
  startTime: string | null
  endTime: string | null
  timeZone: string
  mode: 'in-person' | 'online' | 'hybrid'
  place: string | null
  links: { label: string; url: string }[]
  notes: string | null
}

type ResourceKind =
  | 'article'
  | 'book'
  | 'course'
  | 'paper'
  | 'talk'
  | 'video'
  | 'tool'
  | 'list'
  | 'interview'
  | 'site'
  | 'discussion'
  | 'problem'

/** `key` is stable, unique and in kebab case. `line` is one sentence on why the resource is useful. */
export type SeedResource = {
  key: string
  otherNames?: string[]
  title: string
  url: string | null
  kind: ResourceKind
  author: string | null
  year: number | null
  line: string
  startHere?: boolean
}

export type SeedTopic = { title: string; details: string }

/** A library page. `day` is `YYYY-MM-DD`. A source may have no URL. */
export type SeedEntry = {
  slug: string
  kind: 'article' | 'topic' | 'study-notes'
  title: string
  description: string
  author: string | null
  day: string
  sources: { label: string; url: string | null }[]
  ideas: string[]
  startHere?: boolean
  markdown: string
}

/** A topic that was discussed. `links` are keys of resources. */
export type SeedDiscussion = SeedTopic & {
  notes: string[]
  takeaway: string
  action?: string
  links: string[]
}

/** A made-up event in a month from 1 to 12, with its topics in the order of discussion. */
export type SeedMeeting = {
  month: number
  theme: string
  about: string
  topics: [SeedDiscussion, ...SeedDiscussion[]]
  /** The takeaways of its closing round, if it had one. */
  closing?: string[]
}
