import type { ReactNode } from 'react'
import { NoSearchResults } from '#components/search/no-search-results.tsx'
import { getNextEventAcceptingTopics } from '#domains/resources/mentions/queries'
import { getCommonTags } from '#domains/resources/tags/tags'
import { findSearchWithoutFilters } from '#domains/search/queries'
import { currentActor } from '#lib/http/current-request'

export async function NoResults({ typed }: { typed: string }): Promise<ReactNode> {
  const actor = await currentActor()
  const [wider, next, tags] = await Promise.all([
    findSearchWithoutFilters(actor, typed),
    getNextEventAcceptingTopics(),
    getCommonTags(10),
  ])
  return <NoSearchResults typed={typed} wider={wider} board={next?.slug ?? null} tags={tags} />
}
