import {
  BookOpen,
  CalendarDays,
  FileText,
  Globe,
  GraduationCap,
  type IconNode,
  List,
  MessagesSquare,
  Mic,
  Newspaper,
  NotebookText,
  PenLine,
  Play,
  Presentation,
  Puzzle,
  StickyNote,
  Tag,
  User,
  Wrench,
} from 'lucide'
import type { ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import type { ResourceKind } from '#domains/resources/library/view'
import type { ItemKind } from '#domains/search/rules-searchable-kinds'

export type IconKind = ResourceKind | Exclude<ItemKind, 'resource'> | 'tag'

/** Background colors, one for each group of related kinds. `ours` is for the site's own content. */
const [ours, study, read, watch, browse, use] = [
  'bg-(--pale-0)',
  'bg-(--pale-1)',
  'bg-(--pale-2)',
  'bg-(--pale-3)',
  'bg-(--pale-4)',
  'bg-(--pale-5)',
] as const

const iconAndColorByKind: Readonly<Record<IconKind, readonly [IconNode, string]>> = {
  book: [BookOpen, study],
  course: [GraduationCap, study],
  paper: [FileText, read],
  article: [Newspaper, read],
  talk: [Presentation, watch],
  video: [Play, watch],
  interview: [Mic, watch],
  discussion: [MessagesSquare, browse],
  list: [List, browse],
  site: [Globe, browse],
  tool: [Wrench, use],
  problem: [Puzzle, use],
  page: [PenLine, ours],
  event: [CalendarDays, ours],
  notes: [NotebookText, ours],
  topic: [StickyNote, ours],
  tag: [Tag, browse],
  person: [User, use],
}

/** The icon of an item kind on a colored background. Screen readers skip it, so name the kind in text beside it. */
export function ItemKindIcon({ kind, large = false }: { kind: IconKind; large?: boolean }): ReactNode {
  const [icon, color] = iconAndColorByKind[kind]
  return (
    <span className={cx('kind-icon', large && 'kind-icon-large', color)}>
      <Icon of={icon} size={large ? 32 : 20} />
    </span>
  )
}
