from django.urls import path

from loans import views

urlpatterns = [path("borrow", views.borrow)]
