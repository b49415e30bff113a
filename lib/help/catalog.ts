import { setImmediate } from 'node:timers/promises'
import type { Root, RootContent } from 'hast'
import { textOf } from '#lib/markdown/excerpt'
import { paths } from '#lib/paths'
import { singleton } from '#lib/singleton'
import { listManualFiles } from './files.ts'
import { getHelpPage } from './pages.ts'
import { elementsIn } from './render.ts'
import { type FindableSection, HelpSearch } from './search.ts'
import { type HelpSection, sectionsOf, splitAtHeadings } from './sections.ts'

/** A page as docs/README.md lists it. */
type ListedPage = { href: string; title: string }

type Group<Page> = { id: string; heading: string; pages: Page[] }

type Readers = 'organizers' | 'operators' | 'developers'
type Lists = { organizers: Group<ListedPage>[]; operators: ListedPage[] }

export type OrganizersPage = ListedPage & { tasks: HelpSection[] }
export type OrganizersGroup = Group<OrganizersPage>

/** What Help's first page shows, and its search. */
export type HelpCatalog = {
  organizersGroups: OrganizersGroup[]
  /** What docs/README.md says before its first list. */
  introduction: Root
  /** Its lists for operators and developers. */
  otherLists: { heading: string; tree: Root }[]
  search: HelpSearch
}

const built = singleton<Promise<HelpCatalog>>('helpCatalog')

/** Reads the whole manual at the first call, and keeps the result until the server stops. */
export function getHelpCatalog(): Promise<HelpCatalog> {
  built.value ??= buildCatalog().catch((error: unknown) => {
    built.value = undefined
    throw error
  })

  return built.value
}

async function buildCatalog(): Promise<HelpCatalog> {
  const { lists, ...index } = readManualIndex()
  const search = new HelpSearch()
  const tasksByPage = new Map<string, HelpSection[]>()

  for (const name of pageNames()) {
    // The thread that reads a page also answers votes, so they get a turn before each page.
    await setImmediate()
    const href = paths.help(name)
    const sections = findableSectionsOf(name, readersOf(href, lists))

    search.add(sections)
    tasksByPage.set(
      href,
      sections.filter(({ kind }) => kind === 'task'),
    )
  }

  const withTasks = (page: ListedPage) => ({ ...page, tasks: tasksByPage.get(page.href) ?? [] })
  const organizersGroups = lists.organizers.map((group) => ({ ...group, pages: group.pages.map(withTasks) }))

  return { ...index, organizersGroups, search }
}

/** Reads docs/README.md. `lists` has its pages for organizers and operators. Only the organizers' list has subheadings. */
function readManualIndex(): Pick<HelpCatalog, 'introduction' | 'otherLists'> & { lists: Lists } {
  const [introduction, ...parts] = splitAtHeadings(getHelpPage('README')?.tree ?? rootOf([]), '')
  const groups = parts.filter(({ level }) => level === 3)
  const forOperators = parts.find(({ id }) => id === 'for-operators')
  const others = parts.filter(({ id, level }) => level === 2 && id !== 'for-organizers')

  return {
    introduction: rootOf(introduction?.nodes ?? []),
    lists: {
      organizers: groups.map(({ id, heading, nodes }) => ({ id, heading, pages: listedPagesOf(rootOf(nodes)) })),
      operators: listedPagesOf(rootOf(forOperators?.nodes ?? [])),
    },
    otherLists: others.map(({ heading, nodes }) => ({ heading, tree: rootOf(nodes) })),
  }
}

const rootOf = (children: RootContent[]): Root => ({ type: 'root', children })

function pageNames(): string[] {
  return listManualFiles()
    .filter((file) => file.endsWith('.md') && file !== 'README.md')
    .map((file) => file.slice(0, -'.md'.length))
}

function listedPagesOf(list: Root): ListedPage[] {
  return elementsIn(list)
    .filter(({ tagName }) => tagName === 'a')
    .map((link) => ({ href: String(link.properties.href), title: textOf(link) }))
}

function readersOf(href: string, lists: Lists): Readers {
  if (lists.organizers.flatMap(({ pages }) => pages).some((page) => page.href === href)) return 'organizers'

  return lists.operators.some((page) => page.href === href) ? 'operators' : 'developers'
}

function findableSectionsOf(name: string, readers: Readers): FindableSection[] {
  const page = getHelpPage(name)
  const kindOf = ({ hasSteps }: HelpSection) => {
    if (readers !== 'organizers') return readers
    // Each of the common questions counts as a task.
    return hasSteps || name === 'questions' ? 'task' : 'rule'
  }

  return page ? sectionsOf(name, page).map((section) => ({ ...section, kind: kindOf(section) })) : []
}
