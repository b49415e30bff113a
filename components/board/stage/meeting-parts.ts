// What the board needs only from the meeting on. It is loaded on demand.

export { DiscussionBar } from '#components/board/bar/discussion-bar.tsx'
export { MeetingAlerts } from '#components/board/call/meeting-alerts.tsx'
export { BegunAnswer } from '#components/board/takeaway/begun-answer.tsx'
export { DiscussionLayout } from './discussion-layout.tsx'
