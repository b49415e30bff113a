import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { getWikiLinkPath } from '#domains/resources/mentions/queries'
import { paths } from '#lib/paths'

export const generateMetadata = (): Metadata => ({ robots: { index: false } })

/** Follows a `[[link]]` from an email, a calendar or a board. If nothing has that name, searches for it. */
export default async function FollowLinkPage({ searchParams }: PageProps<'/go'>): Promise<ReactNode> {
  const { to, event } = await searchParams
  const name = ([to].flat()[0] ?? '').slice(0, 200).toWellFormed()
  redirect((await getWikiLinkPath(name, [event].flat()[0])) ?? paths.search(name))
}
