// The layout in docs/layout.md as data: folders, kinds of files in a domain, and what each may import.

/** Everything allowed in the root folder, including files that tools require there. */
export const topLevel = new Set(
  `app components prisma lib public tests docs package.json package-lock.json tsconfig.json next.config.ts README.md LICENSE
   CONTRIBUTING.md .ci .github .gitignore .gitattributes biome.json postcss.config.mjs prisma.config.ts vitest.config.ts
   playwright.config.ts proxy.ts instrumentation.ts .env.example Dockerfile .dockerignore compose.yaml fly.toml
   .npmrc .nvmrc`.split(/\s+/),
)

/** The domains in order: each may use those before it. */
export const domains = [
  'site',
  'people',
  'mail',
  'health',
  'search',
  'events',
  'resources',
  'board',
  'notes',
  'organize',
  'feeds',
  'export',
  'import',
  'privacy',
  'sample',
] as const
export type Domain = (typeof domains)[number]

/**
 * The folders under components/ in order: each may use those before it. `organize` comes earlier than its domain, because it
 * has what the organizer pages of all domains share.
 */
export const componentFolders: readonly string[] = [...new Set(['ui', 'layout', 'organize', 'editor', ...domains])]

/**
 * The kinds of files in a domain: pure (browser-safe), store, queries and commands (for app/), mail templates, and inner
 * (server only, not for app/). A small subject is one file with its name, which holds its commands, SQL and emails.
 */
export type FileKind = 'pure' | 'store' | 'queries' | 'commands' | 'mail' | 'inner' | 'subject'

/** Names that say nothing about a subject. */
export const vagueName = /^(?:helpers?|utils?|common|shared|misc|index|types)$/

/** The kind of a file by its name, or by the part before a hyphen, as in commands-person-tags.ts. */
export const fileKinds: Readonly<Record<string, FileKind>> = {
  schema: 'pure',
  api: 'pure',
  rules: 'pure',
  view: 'pure',
  policy: 'pure',
  store: 'store',
  queries: 'queries',
  commands: 'commands',
  mail: 'mail',
}

const all = (room: FileKind, names: string): Record<string, FileKind> =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, room]))

/** File names that only some domains allow, with their kind. */
export const extraFileKinds: Readonly<Partial<Record<Domain, Readonly<Record<string, FileKind>>>>> = {
  site: { current: 'queries' },
  import: { 'planned-item-types': 'pure' },

  mail: {
    'payload-and-template-types': 'pure',
    'render-html-and-text': 'pure',
    outbox: 'commands',
    send: 'inner',
    transport: 'inner',
  },
  board: all('queries', 'stream'),
  sample: all('inner', 'seed schedule-upcoming-events'),
}

/**
 * Domains that have a folder for each layer, with the kind of its files. In other domains, a folder holds one subject,
 * and file names give the kind as usual.
 */
export const layerFolders: Readonly<Partial<Record<Domain, Readonly<Record<string, FileKind>>>>> = {
  // A folder for each step of a command, in the order of `folderOrders`.
  board: {
    model: 'pure', // the board's types, its events, the schema of commands, refusal codes
    rules: 'pure', // whether a command is allowed now
    evolve: 'pure', // applies an event to a board; undo
    decide: 'pure', // turns a command into events
    view: 'pure', // what each kind of viewer sees; patches; the browser's optimistic view
    store: 'store',
    context: 'queries', // who a request claims to be; the server's time
    write: 'inner', // one queue per board: batch, lock, decide, save
    live: 'inner', // sends a board to its readers, one stream each
  },
}

const inOrder = (names: string): string[] => names.split(/\s+/)

/** The folders of a domain in order: each may import only those before it, types included. `.` is the loose files. */
export const folderOrders: Readonly<Partial<Record<Domain, readonly string[]>>> = {
  people: inOrder('person subscriptions manage offers account .'),
  // Its subjects share two tables and one lock, so they are one domain.
  events: [
    '.', // the event's row, settings, rules and policy; a guest's state and name
    'recurrence', // a series' row and dates
    'pictures', // covers
    'attendance', // who came
    'meeting-links', // the link to the call
    'calendar',
    'venue', // directions
    'mail-parts', // what emails share
    'seats-and-waitlist', // the lock, seating, offers of a seat, approval
    'lists', // reading events with their counts
    'roles', // moderators, speakers, organizers
    'feedback', // ratings
    'invitations',
    'messages',
    'reminders',
    'notes-recipients', // who gets an event's notes by email, and when
    'regulars', // a seat every time
    'changes', // changing events
    'series', // changing series
    'breaks', // breaks and quiet series
    'rsvp', // what guests do; it comes late because its emails describe changes, while `changes` needs only seats
    'guests', // managing guests
    'check-in',
    'edit', // the event form
    'pages', // queries of pages, and API descriptions
  ],
  resources: inOrder('library mentions tags . link-check suggestions'),
  board: [...Object.keys(layerFolders.board ?? {}), '.'],
  notes: inOrder('text topics . emails editing action-items highlights feedback'),
  import: inOrder('. files calls markdown calendar sets formats people community content run'),
}

/** The most files that may lie in lib/ itself. Beyond that, related ones get a folder. */
export const maxLooseFiles = 16

/** The part of the kernel that also runs in browsers: no clock, no IO. */
export const browserKernel =
  /^lib\/(?:result|ids|paging|paths|path-classes|theme-css|language|singleton|tracking|(?:text|time)\/[\w-]+|auth\/(?:actor|personal-links|seat-warning)|translation\/(?:t|compile-english|areas)|markdown\/(?:as-typed|clean-up-node|comments|direction|escape|excerpt|footnotes|formulas|headings|html-to-markdown|limits|links|mail-html|pasted-html|pasted-lists|plain-text|preformatted|remark-formulas|render|segments|serialize-blocks|syntax-tree-helpers|urls|wiki|without-pictures)|http\/(?:handler\/api-operation|color-themes))\.ts$/

/**
 * Files of domains that all domains may use: the mail outbox with its kinds of email, and the search SQL for pg_trgm.
 * Sending and mail queries are not included.
 */
export const kernelLike =
  /^lib\/domains\/(?:mail\/(?:outbox|payload-and-template-types|rules-kind-traits|render-html-and-text|unblock-address)|search\/store)\.ts$/

/** Parts of the kernel that app/ must not import; it uses queries and commands. */
export const notForApp = /^lib\/(?:db|jobs|realtime|cli)\//

/**
 * Files that are exempt from a check: for raw HTML (escaped JSON-LD), for comparing `endsAt` or an event's status, and for
 * reading guests' names.
 */
export const exemptFiles = {
  dangerousHtml: ['components/ui/json-ld.tsx'],
  /** These files validate or change an event's planned times, so they may compare `endsAt`. */
  plannedEnd: [
    'lib/domains/events/rules-event-row.ts',
    'lib/domains/events/changes/rules-reschedule-and-cancel.ts',
    'lib/domains/import/content/fit-to-site-limits.ts',
  ],
  /** These files and folders set an event's status or show it in words, so they may compare it. Their queries may not. */
  eventStatusChanges: [
    'lib/domains/events/changes/',
    'lib/domains/events/edit/commands.ts',
    'lib/domains/events/series/commands.ts',
    'lib/domains/events/series/commands-end.ts',
    'lib/domains/import/content/commands.ts',
    'lib/domains/import/content/decide-items-to-import.ts',
    'lib/domains/import/content/match-and-write-events.ts',
    'lib/domains/import/content/merge-duplicate-meetings.ts',
    'lib/domains/import/content/report.ts',
    'components/events/overview/',
    'components/events/draft-or-canceled-badge.tsx',
    'components/events/rsvp/rsvp-card.tsx',
    'components/events/series/publish-drafts-notice.tsx',
    'app/organize/events/[id]/edit/page.tsx',
    'app/organize/events/[id]/guests/page.tsx',
  ],
  guestNames: [
    // `joinPersonVisibleToViewerSql` itself, and the guests who chose to be named.
    'lib/domains/events/store-guest-names.ts',
    // Only organizers see these names.
    'lib/domains/export/community/store-private-data.ts',
    'lib/domains/events/changes/store-dependent-records.ts',
    'lib/domains/events/store-guest-state-sql.ts',
    'lib/domains/events/invitations/store-invitees.ts',
    // People with a role, and the viewer's own name.
    'lib/domains/events/roles/store.ts',
    'lib/domains/board/store/identities.ts',
    // The board's names of people without an RSVP.
    'lib/domains/events/attendance/store.ts',
    // Compares a name, and returns none.
    'lib/domains/board/store/anonymize.ts',
  ],
}

/** What only one module may do: that module, then the exceptions. */
export const owners = {
  responseMethods: ['lib/http/response/patches.ts'],
  lengthsOfTime: ['lib/time/lengths.ts'],
  zoneRules: [
    'lib/time/zone-rules.ts',
    // These take only words from `Intl`: a zone's name, and the order of day and month.
    'lib/time/zone-names.ts',
    'lib/language.ts',
    // These show the reader's own clock, in a browser or a terminal.
    'lib/time/local-time.ts',
    'lib/cli/command/steps.ts',
    // This undoes a shift that PostgreSQL made with its own rules.
    'lib/db/migrate/shifted-times.ts',
  ],
  fetch: ['components/ui/prefetch/wrap-fetch.ts'],
  pathClasses: [
    'lib/path-classes.ts',
    // These check the form of a picture's address in what people send.
    'lib/domains/events/schema-with.ts',
    'lib/markdown/links.ts',
    // It reads the addresses of other sites.
    'lib/domains/import/calls/classify-video-call-url.ts',
  ],
}

/** Packages that do not work in a browser, or that read the request. */
export const serverPackages =
  /^(?:node:.*|next\/headers|next\/server|pg|pino|nodemailer|graphile-worker|next-auth(?:\/.*)?|server-only|rate-limiter-flexible|@prisma\/.*|prisma)$/
