import { Ban, Download, PenLine, ShieldPlus, Upload } from 'lucide'
import type { ReactNode } from 'react'
import { toolbarIds } from '#components/organize/list-toolbar.tsx'
import { MoreMenu, MoreMenuLink } from '#components/organize/more-menu.tsx'
import { SortLinks } from '#components/organize/sort-links.tsx'
import type { PeopleFilter, PeopleQuery, PeopleSort } from '#domains/people/manage/view'
import { type PeoplePanel, paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = { listQuery: PeopleQuery; counts: Record<PeopleFilter, number>; membersOnly: boolean }

/** The rare actions on the list of people. */
export function PeopleMenu({ listQuery: { search: q, show, sort }, counts, membersOnly }: Props): ReactNode {
  const href = (change: { sort?: PeopleSort | undefined; open?: PeoplePanel }) =>
    paths.organizePeople({ q, show: show === 'everybody' ? '' : show, sort, ...change })
  const order = (label: string, each?: PeopleSort) => ({ label, href: href({ sort: each }), current: each === sort })

  return (
    <MoreMenu id={toolbarIds.menu} subject={t('People')}>
      <MoreMenuLink href={href({ open: 'organizer' })} icon={ShieldPlus}>
        {t('Add an organizer')}
      </MoreMenuLink>
      <MoreMenuLink href={paths.organizeImport()} icon={Upload}>
        {t('Import subscribers')}
      </MoreMenuLink>
      {counts.subscribers > 0 ? (
        <MoreMenuLink href={paths.organizeMessages(null)} icon={PenLine}>
          {t('Write to subscribers')}
        </MoreMenuLink>
      ) : null}
      {counts.subscribers + counts.unsubscribed > 0 ? (
        <MoreMenuLink href={paths.api.subscriptions()} icon={Download} plain>
          {t('Download subscribers as CSV')}
        </MoreMenuLink>
      ) : null}
      {membersOnly ? (
        <MoreMenuLink href={href({ open: 'block' })} icon={Ban}>
          {t('Block someone who isn’t listed')}
        </MoreMenuLink>
      ) : null}
      <SortLinks orders={[order(t('By name')), order(t('Newest first'), 'newest'), order(t('Came most'), 'came')]} />
    </MoreMenu>
  )
}
