import type { ReactNode } from 'react'
import { FilterLinks } from '#components/desk/filter-links.tsx'
import { ListFilter } from '#components/search/list-filter.tsx'
import { Button } from '#components/ui/button.tsx'
import { Checkbox, Select } from '#components/ui/field.tsx'
import { FormFold } from '#components/ui/form-fold.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { tagSlug } from '#lib/paths'
import {
  type Library,
  type LibraryChoices,
  type LibrarySort,
  type LibraryWish,
  libraryKinds,
  librarySorts,
} from '#lib/resources/view-library'
import type { Filter } from '#lib/search/queries'

type Props = {
  wish: LibraryWish
  /** The order if the wish names none. */
  usualSort: LibrarySort
  choices: LibraryChoices
  href: (wish: LibraryWish) => string
}

/** The search, the types and the folded filters of a library list. Links and plain forms, each of which keeps the others. */
export function LibraryFilter({
  library,
  search,
  ...props
}: Props & { library: Library; search: Filter | null }): ReactNode {
  const { href } = props
  const wish = { ...props.wish, page: undefined }
  const all = library.kinds.reduce((sum, { count }) => sum + count, 0)
  const kinds = library.kinds.map(({ kind, count }) => ({ kind, count, label: libraryKinds[kind].many }))
  return (
    // A new address resets the fields, which are uncontrolled.
    <div key={href(wish)}>
      <ListFilter
        label="Search the library"
        typed={wish.q ?? ''}
        filter={search}
        action={href({})}
        kept={fieldsOf(href({ ...wish, q: undefined }))}
        all={href({ ...wish, q: undefined })}
      />
      {/* One row on phones, so that results are on the first screen. */}
      <div className="max-sm:-mt-3 max-sm:[&_nav]:mb-2 max-sm:[&_ul]:flex-nowrap max-sm:[&_ul]:overflow-x-auto max-sm:[&_ul]:p-1 max-sm:[&_li]:shrink-0">
        <FilterLinks
          label="Types"
          links={[{ kind: undefined, count: all, label: 'All' }, ...kinds].map(({ kind, ...link }) => ({
            ...link,
            href: href({ ...wish, kind }),
            current: kind === wish.kind,
          }))}
        />
      </div>
      <MoreFilters {...props} wish={wish} />
    </div>
  )
}

/** The query of an address, as the hidden fields of a form. */
const fieldsOf = (address: string) => Object.fromEntries(new URLSearchParams(address.split('?')[1]))

function MoreFilters({ wish, usualSort, choices, href }: Props): ReactNode {
  const { kind, q, year, discussed, sort = usualSort } = wish
  const tag = wish.tag && tagSlug(wish.tag)
  // An address may name a tag or year that is not on offer.
  const tags = new Map([
    ...(tag ? [[tag, tag] as const] : []),
    ...choices.tags.map(({ key, name }) => [key, name] as const),
  ])
  const years = [...new Set([...(year ? [year] : []), ...choices.years])].toSorted((a, b) => b - a)
  const active = [tag && tags.get(tag), year, discussed && 'Discussed here'].filter(Boolean)
  return (
    <form method="get" action={href({})}>
      {Object.entries(fieldsOf(href({ kind, q }))).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      <FormFold title="Filter and sort" summary={[...active, librarySorts[sort]].join(' · ')}>
        <div className="grid max-w-[46rem] items-start gap-4 sm:grid-cols-3">
          <Select scope="filter" name="tag" label="Tag" defaultValue={tag ?? ''}>
            <option value="">Any tag</option>
            {[...tags].map(([key, name]) => (
              <option key={key} value={key}>
                {name}
              </option>
            ))}
          </Select>
          <Select scope="filter" name="year" label="Year published" defaultValue={year ?? ''}>
            <option value="">Any year</option>
            {years.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </Select>
          <Select scope="filter" name="sort" label="Sort by" defaultValue={sort}>
            {Object.entries(librarySorts).map(([value, label]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </Select>
        </div>
        <Checkbox scope="filter" name="discussed" label="Discussed at our events" defaultChecked={discussed} />
        <div className="flex flex-wrap items-center gap-5">
          <Button type="submit" variant="secondary">
            Apply
          </Button>
          {active.length > 0 ? <TextLink href={href({ kind, q })}>Clear filters</TextLink> : null}
        </div>
      </FormFold>
    </form>
  )
}
