export type Drag = {
  moveTo(pointer: Pointer): void
  /** Ends the drag and returns the drop position, or null if the card stays where it was. */
  end(): Drop | null
}

export type Drop = { card: Element; side: 'before' | 'after' }

type Pointer = { clientX: number; clientY: number }

/** A pointer movement shorter than this, in px, counts as a click and starts no drag. */
const dragThresholdPx = 4
/** While dragging within `near` px of the screen's top or bottom, each pointer move scrolls the page by `step` px. */
const autoScroll = { near: 96, step: 14 }

/** Starts to drag a card. Other cards stay in place; the one under the pointer is marked. */
export function startDraggingTopicCard(card: HTMLElement, start: Pointer): Drag | null {
  const list = card.parentElement
  if (!list) return null

  // In a wide window, the discussion's queue scrolls instead of the page.
  const column = list.closest('.board-queue')
  const scrolled = () => scrollY + (column?.scrollTop ?? 0)
  const scroll = (top: number): void => {
    scrollBy(0, top)
    column?.scrollBy(0, top)
  }
  const startScroll = scrolled()
  let dragging = false
  let over: { card: HTMLElement; side: Drop['side'] } | null = null

  function markDropTarget(next: typeof over): void {
    if (over) delete over.card.dataset.drop
    over = next
    if (over) over.card.dataset.drop = over.side
  }

  /** The card under the pointer. Reads the list each time, because it may change during a drag. */
  function dropTargetAt(x: number, y: number): typeof over {
    const cards = [...(list?.querySelectorAll<HTMLElement>(':scope > .topic') ?? [])]
    const at = cards.findIndex((other) => other !== card && containsPoint(other.getBoundingClientRect(), x, y))
    const found = cards[at]
    return found ? { card: found, side: at < cards.indexOf(card) ? 'before' : 'after' } : null
  }

  return {
    moveTo({ clientX, clientY }) {
      const [x, y] = [clientX - start.clientX, clientY - start.clientY]
      if (!dragging && Math.hypot(x, y) < dragThresholdPx) return
      dragging = true
      if (clientY < autoScroll.near) scroll(-autoScroll.step)
      if (clientY > innerHeight - autoScroll.near) scroll(autoScroll.step)
      card.dataset.dragged = 'true'
      card.style.translate = `${x}px ${y + scrolled() - startScroll}px`
      markDropTarget(dropTargetAt(clientX, clientY))
    },
    end() {
      const drop = over
      markDropTarget(null)
      card.style.translate = ''
      // Keep `data-dragged` until the card is in its new position, so that the reorder animation skips this card.
      requestAnimationFrame(() => delete card.dataset.dragged)
      return drop
    },
  }
}

function containsPoint({ left, right, top, bottom }: DOMRect, x: number, y: number): boolean {
  return x >= left && x <= right && y >= top && y <= bottom
}
